"""Formats the figures of each benchmark's last attempt as tables and headlines."""
import math
import re
import textwrap
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import NamedTuple

from parts import BENCHMARKS, STORE_LOADS, STORMS
from record import Attempt, Figure, Measurement, Record

ONE_PROCESS = "all services in one process"
# The record has the whole text of a remark.
REMARK_WIDTH = 100
REQUESTS = {
    "fill: writes": "writes, 64 at a time",
    "list: protobuf, p50": "list of all pods as protobuf, p50",
    "list: JSON, p50": "as JSON, p50",
    "list: table, p50": "as a table, p50",
    "node: list, p50": "list of one node's pods, p50",
    "node: list, p99": "p99",
    "label: list, p50": "list of 500 pods by label, 50 per second, p50",
    "label: list, p99": "p99",
    "lease: renewal, p50": "Lease renewal, 500 per second, p50",
    "lease: renewal, p99": "p99",
    "watch: delivery, p50": "event delivery to 100 watches, 20 updates per second, p50",
    "watch: delivery, p99": "p99",
    "storm: state of all watches": "initial sync of 1,000 simultaneous watches",
    "storm: memory of the server": "memory afterwards; Myriad's includes the store, kube-apiserver's excludes etcd",
}
# Figures that only help to interpret others. They are in the record, but not in the manual.
DETAILS = re.compile(r".*: (size of .*|pods|objects|.*first tenth.*|kubectl create deployment, .*|Events, all pods ready|memory of the server"
                     r"|disk space, after .*|.*, SIGTERM to .*|.*, log per heartbeat|.* against .*|.*, while pods start)")
# What the clients of a working day report for each step. Of these, the manual has only the slowest pod and any failure.
DAY_DETAILS = re.compile(r".*, (new pod ready, p50|new pods that .*|acknowledged writes.*|failed requests|longest pause of writes|slowest write"
                         r"|relists|missed events|nodes that became NotReady)")
STORM_COLUMNS = {"write, p99": "another team's write, p99", "new pod ready, slowest": "its slowest new pod", "failed requests": "its failed requests",
                 "administrator on a new connection, p99": "administrator, p99", "storm, complete responses": "the storm's responses",
                 "storm, responses relative to a few clients": "relative to four clients", "storm, delay of events, p99": "its events, p99",
                 "storm, events per client and change": "their share that arrived", "initial events of all watches": "its initial events"}
STORE_METRICS = {"RATE": "per second", "MEGABYTES_PER_SECOND": "MB/s", "SERVER_MICROS": "server CPU per request, µs",
                 "P99_MILLIS": "p99, ms", "MEMORY": "resident memory, MiB", "EXTRA_MEMORY": "peak memory growth, MiB",
                 "SECONDS": "seconds until reads are served"}
SCHEDULER = {
    "PRODUCTION EQUAL 20,000": "20,000 pods, in applications of 100 equal pods",
    "PRODUCTION EQUAL 200,000": "200,000 such pods",
    "PRODUCTION INTERLEAVED 30,000": "30,000 such pods, whose applications take turns",
    "PRODUCTION DISTINCT 10,000": "10,000 pods, of which no two are equal",
}
LINTERS = ("kubeconform", "kubectl-validate")
PAIRS = {"safe": "`safe`", "confirmed problems": "`problems`, and true", "false problems": "`problems`, but false",
         "inconclusive": "`inconclusive`", "error": "none, because of an error"}
COMMITS = PAIRS | {"needs a chart repository": "`inconclusive`, and needs a chart repository", "unaccounted": "`safe`, but a changed file is not listed"}
NO_RUN = "There is no recorded run."

Figures = dict[str, Figure]


def formatted(value: float) -> str:
    """Formats a number as `myriad bench` does."""
    digits = 0 if value >= 10 or value.is_integer() else 1 if value >= 1 else 2
    return f"{value:,.{digits}f}"


def number(figure: Figure, key: str) -> str:
    """Formats one of a figure's numbers; empty if it is missing, or a ratio to zero."""
    value = float(figure.get(key, math.nan))
    unit = "" if key == "ratio" else figure.get("unit", "")
    # Percentages keep their decimals, because an availability of 99.5 % would otherwise read as 100 %.
    return f"{f'{value:g}' if unit == '%' else formatted(value)} {unit}".strip() if math.isfinite(value) else ""


def tested(attempts: list[Attempt]) -> str:
    return f"{attempts[-1].version}, commit {attempts[-1].commit}" + (f", the last of {len(attempts)} attempts" if len(attempts) > 1 else "")


def row(*cells: str) -> str:
    return f"| {' | '.join(cells)} |"


def machines(attempts: Iterable[Attempt]) -> str:
    return "; ".join(sorted({attempt.hardware for attempt in attempts}))


def hardware(attempts: Iterable[Attempt]) -> list[str]:
    """Returns a paragraph that names the machines of these attempts; nothing if there are none."""
    return ["", f"Hardware: {names}."] if (names := machines(attempts)) else []


def numbers(figure: Figure, *keys: str) -> list[str]:
    return [number(figure, key) for key in keys]


def table(attempts: list[Attempt], columns: tuple[str, ...], rows: Callable[[Figures], list[str]], configuration: str) -> list[str]:
    if not attempts:
        return [NO_RUN]
    return [row(*columns), "|---" * len(columns) + "|", *rows(attempts[-1].outcome.figures), *circumstances(attempts, configuration)]


def remarks(measurement: Measurement) -> list[str]:
    return [textwrap.shorten(remark, REMARK_WIDTH, placeholder=" ...") for remark in measurement.remarks]


def circumstances(attempts: list[Attempt], configuration: str) -> list[str]:
    """Returns a paragraph with the code, the machine, the options and the remarks of the last attempt."""
    last = attempts[-1].outcome
    sentences = {"This run had `{}`.": " ".join(f"{flag} {value}" for flag, value in last.options.items()),
                 "Remarks: {}.": "; ".join(remarks(last)), "**This run did not finish:** {}.": last.error}
    return ["", f"Measured with {configuration}; version {tested(attempts)}, on {attempts[-1].hardware}.",
            *(sentence.format(text) for sentence, text in sentences.items() if text)]


def load_rows(loads: tuple[str, ...], *keys: str) -> Callable[[Figures], list[str]]:
    """Returns a row for each main figure of these loads of `myriad bench`. A number that one system does not report is left empty."""
    def rows(figures: Figures) -> list[str]:
        return [row(name.partition(": ")[2], *numbers(figure, *keys)) for name, figure in figures.items()
                if name.partition(": ")[0] in loads and not DETAILS.fullmatch(name)]

    return rows


def rollout(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "real programs with KWOK", "ratio"), load_rows(("rollout",), "value", "upstream", "ratio"), ONE_PROCESS)


def charted_rollout(attempts: list[Attempt]) -> list[str]:
    """Only a run that has ended replaces the chart, which may otherwise show another load."""
    drawn = attempts and not attempts[-1].outcome.error
    return (["![Ready pods over time, with Myriad and with the real programs](rollout.svg)", ""] if drawn else []) + rollout(attempts)


def loads(attempts: list[Attempt], configuration: str, *names: str) -> list[str]:
    """Returns the figures of some of a part's loads on Myriad alone."""
    return table(attempts, ("quantity", "Myriad"), load_rows(names, "value"), configuration)


def compared_upgrade(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "etcd and kube-apiserver"), load_rows(("upgrade",), "value", "upstream"), "separate processes")


def day_rows(*keys: str) -> Callable[[Figures], list[str]]:
    """Failures are not rows, since they are among the remarks below the table."""
    return lambda figures: load_rows(("day",), *keys)({name: figure for name, figure in figures.items() if not DAY_DETAILS.fullmatch(name)})


def day(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("step and quantity", "Myriad"), day_rows("value"), ONE_PROCESS)


def compared_day(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("step and quantity", "Myriad", "real programs with KWOK", "ratio"), day_rows("value", "upstream", "ratio"), ONE_PROCESS)


def storms(attempts: list[Attempt], configuration: str, *keys: str) -> list[str]:
    """
    Returns a row for each storm that has run, in a table for the attempt that ran it last.
    A cell has the figure's numbers for all keys, with a dash for a missing one.
    """
    def cell(figure: Figure) -> str:
        return " · ".join(text or "-" for text in numbers(figure, *keys)) if figure else ""

    def storm_of(name: str) -> str:
        return name.removeprefix('"').removeprefix("storm: ").partition(", ")[0]

    last = {storm_of(name): index for index, attempt in enumerate(attempts) for name in attempt.outcome.figures}

    def part(index: int) -> list[str]:
        def rows(figures: Figures) -> list[str]:
            return [row(f"`{storm}`", *(cell(figures.get(f"storm: {storm}, {name}", {})) for name in STORM_COLUMNS))
                    for storm in STORMS if last.get(storm) == index]

        def upstream_had(name: str, sentence: str) -> list[str]:
            names = [f"`{storm}`" for storm in STORMS
                     if last.get(storm) == index and outcome.figures.get(f"storm: {storm}, {name}", {}).get("upstream")]
            return [sentence.format(", ".join(names))] if names else []

        outcome = attempts[index].outcome
        current = replace(outcome, remarks=[remark for remark in outcome.remarks if last.get(storm_of(remark), index) == index])
        return ["", *table([replace(attempts[index], outcome=current)], ("storm", *STORM_COLUMNS.values()), rows, configuration),
                *upstream_had("processes that have exited", "Processes of the real programs exited in {}."),
                *upstream_had("new pods that did not become ready", "Some of their new pods never became ready in {}; the table omits these pods.")]

    return [line for index in sorted({last[storm] for storm in STORMS if storm in last}) for line in part(index)][1:] or [NO_RUN]


def custom_resources(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "kube-apiserver", "ratio"), load_rows(("custom",), "value", "upstream", "ratio"),
                 "the API server and the store in one process")


def matrix(attempts: list[Attempt]) -> list[str]:
    """Returns a row for each cell, the lowest ratio first, and then the summary."""
    def rows(figures: Figures) -> list[str]:
        named = {name.removeprefix("compare: "): figure for name, figure in figures.items()}
        cells = {name.removesuffix(": CPU time"): figure for name, figure in named.items() if name.endswith(": CPU time")}
        return [*(row(f"`{cell}`", *numbers(cpu, "value", "upstream", "ratio"), " · ".join(numbers(named[f"{cell}: p99"], "value", "upstream")))
                  for cell, cpu in sorted(cells.items(), key=lambda item: float(item[1].get("ratio", 0)))),
                row("**median**", "", "", number(named.get("median ratio of CPU time", {}), "value") or "unknown", "")]

    return table(attempts, ("request", "Myriad's CPU time", "upstream's", "ratio", "p99: Myriad · upstream"), rows,
                 "the API server and the store in one process")


def scheduler(attempts: list[Attempt]) -> list[str]:
    def rows(figures: Figures) -> list[str]:
        return [row(title, number(figures.get(name, {}), "value")) for name, title in SCHEDULER.items()]

    return table(attempts, ("pods", "processor time per pod"), rows, "10,000 nodes and one thread")


def clusterloader(attempts: list[Attempt]) -> list[str]:
    def rows(figures: Figures) -> list[str]:
        return [row(name, *numbers(figure, "value", "limit")) for name, figure in figures.items()]

    return table(attempts, ("quantity", "Myriad", "objective"), rows, "separate services and nodes in Kubemark mode")


def requests(attempts: list[Attempt]) -> list[str]:
    def rows(figures: Figures) -> list[str]:
        return [row(title, *numbers(figures.get(name, {}), "value", "upstream", "ratio")) for name, title in REQUESTS.items()]

    return table(attempts, ("quantity", "Myriad", "kube-apiserver", "ratio"), rows, "the API server and the store in one process")


def store(attempts: list[Attempt]) -> list[str]:
    def rows(figures: Figures) -> list[str]:
        lines = []
        for load, title in STORE_LOADS.items():
            measured = [(unit, figures[f"{load}: {metric}"]) for metric, unit in STORE_METRICS.items() if f"{load}: {metric}" in figures]
            lines += [row("" if index else title, unit, *numbers(figure, "etcd", "myriad", "ratio")) for index, (unit, figure) in enumerate(measured)]
        return lines

    return table(attempts, ("load", "quantity", "etcd", "Myriad", "ratio"), rows, "each member in its own process")


def manifest_failures(attempts: list[Attempt]) -> list[str]:
    def rows(failures: Figures) -> list[str]:
        caught = {report: [one["outcome"] == "caught", *(linter in str(one["linters"]).split() for linter in LINTERS)]
                  for report, one in failures.items()}
        return [*(row(report, f"`{failures[report]['verdict']}`" if by[0] else "**missed**", *("caught" if one else "missed" for one in by[1:]))
                  for report, by in caught.items()),
                row(f"caught, of {len(caught)}", *(str(sum(by[column] for by in caught.values())) for column in range(1 + len(LINTERS))))]

    return table(attempts, ("failure", "Myriad", *LINTERS), rows, "`tests/upstream/manifests/run failures`")


def outcome_rows(titles: dict[str, str]) -> Callable[[Figures], list[str]]:
    return lambda figures: [row(title, number(figures.get(outcome, {"value": 0}), "value")) for outcome, title in titles.items()]


def manifest_releases(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("verdict", "pairs of releases"), outcome_rows(PAIRS), "`tests/upstream/manifests/run releases`")


def manifest_commits(attempts: list[Attempt]) -> list[str]:
    if not attempts:
        return ["There is no recorded run of `tests/upstream/manifests/run commits`."]
    return table(attempts, ("verdict", "commits"), outcome_rows(COMMITS), "`tests/upstream/manifests/run commits`")


def manifest_times(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("upgrade of", "median time"), load_rows(("manifests",), "value"), "`tests/benchmarks/manifests`")


class Headline(NamedTuple):
    """A row of the README. The numbers of `values`, each a figure and its key, fill the placeholders of `myriad` and then of `other`."""

    part: str
    subject: str
    myriad: str
    other: str
    values: tuple[tuple[str, str], ...]


HEADLINES = (
    Headline("bench-full", "[Replacing every process of a replicated cluster](docs/performance/failover.md#a-million-objects) with 10,000 nodes, "
             "200,000 production-sized pods and a million objects", "{} failed requests, {} nodes NotReady; writes pause for {}; {} of memory",
             "Alibaba: as many nodes, pods and objects",
             tuple((f"upgrade: {name}", "value") for name in ("upgrade, failed requests", "upgrade, nodes that became NotReady",
                                                              "upgrade, longest pause of writes", "memory, peak"))),
    Headline("bench-day", "[200,000 such pods in one process](docs/performance/cluster.md#a-working-day)", "ready in {}, in {}",
             "Alibaba: as many nodes and pods", (("day: fill, all pods ready", "value"), ("day: memory, peak", "value"))),
    Headline("bench-rollout", "[5,000 such pods on 1,000 nodes](docs/performance/cluster.md)", "ready in {}", "Kubernetes with KWOK: {}",
             (("rollout: all pods ready", "value"), ("rollout: all pods ready", "upstream"))),
    Headline("bench-upgrade-compare", "[A rolling upgrade of stores and API servers](docs/performance/failover.md#beside-etcd-and-kube-apiserver)",
             "{} failed requests; writes pause for {}", "etcd and kube-apiserver: {}; {}",
             tuple((f"upgrade: upgrade, {name}", key) for key in ("value", "upstream") for name in ("failed requests", "longest pause of writes"))),
    Headline("bench-production-separate", "[The controllers' handover to a standby](docs/performance/cluster.md#separate-processes), with 200,000 pods",
             "{}", "Alibaba: under 2 s", (("handover: controller, old leader's last write to new leader's first", "value"),)),
    Headline("bench-day", "[`kubectl describe node`](docs/performance/cluster.md#a-working-day), with 200,000 pods", "{}", "Alibaba: 0.3 s",
             (("day: describe node, slowest call", "value"),)),
    Headline("bench-requests", "[A list of 50,000 pods](docs/performance/bench.md#requests) as protobuf", "{}", "kube-apiserver: {}",
             (("list: protobuf, p50", "value"), ("list: protobuf, p50", "upstream"))),
    Headline("bench-store", "[Writes per second to a store of one member](docs/performance/store.md)", "{}", "etcd: {}",
             (("put: RATE", "myriad"), ("put: RATE", "etcd"))),
)


def headline(result: Headline, attempts: list[Attempt]) -> str:
    """States the figures of the last attempt, if both compared systems finished it."""
    last = attempts[-1].outcome if attempts else Measurement({})
    values = [number(last.figures.get(name, {}), key) for name, key in result.values]
    if last.error or not all(values):
        return row(result.subject, "no complete recorded run", "")
    return row(result.subject, f"{result.myriad} | {result.other}".format(*values))


def limits(part: str, attempts: list[Attempt]) -> list[str]:
    """Returns a sentence for each failure that the last attempt has seen."""
    last = attempts[-1].outcome
    found = remarks(last)
    if not_ready := float(last.figures.get("rollout: most nodes NotReady", {}).get("value", 0)):
        found.insert(0, f"up to {formatted(not_ready)} of the nodes became NotReady at a time")
    return [f"In the benchmark of {BENCHMARKS[part].title}, {'; '.join(found)}."] if found else []


def headlines(record: Record) -> list[str]:
    """The linked pages name the commits and attempts."""
    recorded = {result.part: record[result.part] for result in HEADLINES if result.part in record}
    lines = [row("", "Myriad", "compared with"), "|---|---|---|", *(headline(result, record.get(result.part, [])) for result in HEADLINES)]
    if not recorded:
        return lines
    versions = " and ".join(sorted({attempts[-1].version for attempts in recorded.values()}))
    return [*lines, "", f"Measured with version {versions} on {machines(attempts[-1] for attempts in recorded.values())}. Most are single runs.",
            *(sentence for part, attempts in recorded.items() for sentence in limits(part, attempts))]

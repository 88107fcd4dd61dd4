"""Formats the figures of each benchmark's last attempt as tables and headlines."""
import math
import re
import textwrap
from collections.abc import Callable, Iterable

from parts import BENCHMARKS, STORE_LOADS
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


def tested(attempts: list[Attempt], *, with_commit: bool = True) -> str:
    commit = f", commit {attempts[-1].commit}" if with_commit else ""
    return attempts[-1].version + commit + (f", the last of {len(attempts)} attempts" if len(attempts) > 1 else "")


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


def day_rows(*keys: str) -> Callable[[Figures], list[str]]:
    """Failures are not rows, since they are among the remarks below the table."""
    return lambda figures: load_rows(("day",), *keys)({name: figure for name, figure in figures.items() if not DAY_DETAILS.fullmatch(name)})


def day(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("step and quantity", "Myriad"), day_rows("value"), ONE_PROCESS)


def compared_day(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("step and quantity", "Myriad", "real programs with KWOK", "ratio"), day_rows("value", "upstream", "ratio"), ONE_PROCESS)


def custom_resources(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "kube-apiserver", "ratio"), load_rows(("custom",), "value", "upstream", "ratio"),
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


HEADLINES = {
    "bench-rollout": ("With all services in one process, [100 applications of 50 pods](docs/performance/cluster.md) in the shape\n"
                      "  [`production`](docs/performance/bench.md#shapes), on 1,000 nodes, are ready in {}:\n"
                      "  {} times as fast as on the real control plane with KWOK, in {} instead of {}",
                      [("rollout: all pods ready", "value"), ("rollout: all pods ready", "ratio"),
                       ("rollout: memory, all pods ready", "value"), ("rollout: memory, all pods ready", "upstream")]),
    "bench-production": ("[200,000 pods of the shape `production` on 10,000 nodes](docs/performance/cluster.md#10000-nodes-and-200000-pods)\n"
                         "  are ready in {}, with {} of processor time each, in {}",
                         [("rollout: all pods ready", "value"), ("rollout: processor time per pod, all pods ready", "value"),
                          ("rollout: memory, all pods ready", "value")]),
    "bench-large": ("In one process, [500,000 bare pods on 50,000 nodes](docs/performance/cluster.md#50000-nodes-and-500000-pods)\n"
                    "  are ready in {}, in {}",
                    [("rollout: all pods ready", "value"), ("rollout: memory, all pods ready", "value")]),
    "bench-requests": ("[A list of 50,000 pods](docs/performance/bench.md#requests) as protobuf is {} times as fast as from kube-apiserver",
                       [("list: protobuf, p50", "ratio")]),
    "bench-custom": ("[100,000 custom resources](docs/performance/bench.md#custom-resources) are created and given a status {} times as fast\n"
                     "  as with kube-apiserver and etcd, in {} instead of {}",
                     [("custom: all objects have a status", "ratio"), ("custom: memory, API server and store", "value"),
                      ("custom: memory, API server and store", "upstream")]),
    "bench-store": ("With one member, [the store](docs/performance/store.md) takes {} times as many writes per second as etcd",
                    [("put: RATE", "ratio")]),
}
"""For each benchmark, a sentence of the README and the numbers that fill it in."""


def headline(part: str, attempts: list[Attempt]) -> str:
    """States the figures of the last attempt, if both compared systems finished it."""
    sentence, wanted = HEADLINES[part]
    last = attempts[-1].outcome if attempts else Measurement({})
    values = [number(last.figures.get(name, {}), key) for name, key in wanted]
    if last.error or not all(values):
        return f"- There is no complete recorded run of {BENCHMARKS[part].title}."
    notes = ["one round"] if last.options.get("--rounds") == "1" else []
    if not_ready := float(last.figures.get("rollout: most nodes NotReady", {}).get("value", 0)):
        notes.append(f"up to {formatted(not_ready)} of the nodes became NotReady at a time")
    notes += remarks(last)
    return f"- {sentence.format(*values)}" + (f"\n  ({'; '.join(notes)})." if notes else ".")


def provenance(parts: list[list[Attempt]]) -> list[str]:
    """Returns a paragraph with the code and the machines of some parts. It names a commit only if all of them last ran on it."""
    if not parts:
        return []
    versions = " and ".join(sorted({attempts[-1].version for attempts in parts}))
    commits = {attempts[-1].commit for attempts in parts}
    code = f"commit {commits.pop()}" if len(commits) == 1 else f"at {len(commits)} commits that the linked pages name"
    return ["", f"Measured with version {versions}, {code}, on {machines(attempts[-1] for attempts in parts)}."]


def headlines(record: Record) -> list[str]:
    return [*(headline(part, record.get(part, [])) for part in HEADLINES), *provenance([record[part] for part in HEADLINES if part in record])]

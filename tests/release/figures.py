"""Formats the recorded figures of the benchmarks as tables and headlines."""
import math
import re
import textwrap
from collections.abc import Callable, Iterable

from parts import BENCHMARKS, STORE_LOADS
from record import Attempt, Figure, Record

ONE_PROCESS = "all services in one process"
# The record has the whole text of a failure.
FAILURE_WIDTH = 100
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
NO_RUN = "There is no recorded run."


Figures = dict[str, list[Figure]]
"""Each figure's values in all attempts, by its name."""


def collected(attempts: list[Attempt]) -> Figures:
    figures: Figures = {}
    for attempt in reversed(attempts):
        for name, figure in attempt.outcome.figures.items():
            figures.setdefault(name, []).append(figure)
    return figures


def formatted(value: float) -> str:
    """Formats a number as `myriad bench` does."""
    digits = 0 if value >= 10 or value.is_integer() else 1 if value >= 1 else 2
    return f"{value:,.{digits}f}"


def number(figures: list[Figure], key: str) -> str:
    """Formats the range of one of a figure's numbers; empty if it is missing, or a ratio to zero."""
    values = [value for figure in figures if math.isfinite(value := float(figure.get(key, math.nan)))]
    if not values:
        return ""
    unit = "" if key == "ratio" else figures[0].get("unit", "")
    # Percentages keep their decimals, because an availability of 99.5 % would otherwise read as 100 %.
    low, high = (f"{value:g}" if unit == "%" else formatted(value) for value in (min(values), max(values)))
    return f"{low if low == high else f'{low} to {high}'} {unit}".strip()


def tested(attempts: list[Attempt], *, with_commit: bool = True) -> str:
    """Names the code of the last attempt. The others ran on the same, also if their commit is another."""
    commit = f", commit {attempts[-1].commit}" if with_commit else ""
    return attempts[-1].version + commit + (f", {len(attempts)} attempts" if len(attempts) > 1 else "")


def row(*cells: str) -> str:
    return f"| {' | '.join(cells)} |"


def machines(attempts: Iterable[Attempt]) -> str:
    return "; ".join(sorted({attempt.hardware for attempt in attempts}))


def hardware(attempts: Iterable[Attempt]) -> list[str]:
    """Returns a paragraph that names the machines of these attempts; nothing if there are none."""
    return ["", f"Hardware: {names}."] if (names := machines(attempts)) else []


def numbers(figures: list[Figure], *keys: str) -> list[str]:
    return [number(figures, key) for key in keys]


def table(attempts: list[Attempt], columns: tuple[str, ...], rows: Callable[[Figures], list[str]], configuration: str) -> list[str]:
    if not attempts:
        return [NO_RUN]
    return [row(*columns), "|---" * len(columns) + "|", *rows(collected(attempts)), *circumstances(attempts, configuration)]


def options(attempt: Attempt) -> str:
    return " ".join(f"{flag} {value}" for flag, value in attempt.outcome.options.items())


def failure_summary(attempt: Attempt) -> str:
    return "; ".join(textwrap.shorten(failure, FAILURE_WIDTH, placeholder=" ...") for failure in attempt.outcome.failed)


def per_attempt(sentence: str, texts: list[str]) -> list[str]:
    """Fills in a sentence with a subject and a text for each attempt whose text is not empty, or only once if all texts are equal."""
    subjects = ({"This run" if len(texts) == 1 else "Each attempt": texts[0]} if len(set(texts)) == 1
                else {f"Attempt {position}": text for position, text in enumerate(texts, 1)})
    return [sentence.format(subject, text) for subject, text in subjects.items() if text]


def circumstances(attempts: list[Attempt], configuration: str) -> list[str]:
    """Returns a paragraph with the code and the machines of some attempts, and the options and failures of each."""
    return ["", f"Measured with {configuration}; version {tested(attempts)}, on {machines(attempts)}.",
            *per_attempt("{} had `{}`.", [options(attempt) for attempt in attempts]),
            *per_attempt("**{} failed:** {}.", [failure_summary(attempt) for attempt in attempts])]


def quantity(name: str, attempts: list[Attempt]) -> str:
    """Returns a figure's name without its load, and with the attempts that report it unless all do."""
    positions = [str(position) for position, attempt in enumerate(attempts, 1) if name in attempt.outcome.figures]
    return name.partition(": ")[2] + (f", in attempt {' and '.join(positions)}" if len(positions) < len(attempts) else "")


def load_rows(attempts: list[Attempt], loads: tuple[str, ...], *keys: str) -> Callable[[Figures], list[str]]:
    """Returns a row for each main figure of these loads of `myriad bench`. A number that one system does not report is left empty."""
    def rows(figures: Figures) -> list[str]:
        return [row(quantity(name, attempts), *numbers(figure, *keys)) for name, figure in figures.items()
                if name.partition(": ")[0] in loads and not DETAILS.fullmatch(name)]

    return rows


def rollout(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "real programs with KWOK", "ratio"),
                 load_rows(attempts, ("rollout",), "value", "upstream", "ratio"), ONE_PROCESS)


def charted_rollout(attempts: list[Attempt]) -> list[str]:
    """Only a run that has ended replaces the chart, which may otherwise show another load."""
    drawn = attempts and not attempts[-1].outcome.failed
    return (["![Ready pods over time, with Myriad and with the real programs](rollout.svg)", ""] if drawn else []) + rollout(attempts)


def loads(attempts: list[Attempt], configuration: str, *names: str) -> list[str]:
    """Returns the figures of some of a part's loads on Myriad alone."""
    return table(attempts, ("quantity", "Myriad"), load_rows(attempts, names, "value"), configuration)


def custom_resources(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "kube-apiserver", "ratio"), load_rows(attempts, ("custom",), "value", "upstream", "ratio"),
                 "the API server and the store in one process")


def scheduler(attempts: list[Attempt]) -> list[str]:
    def rows(figures: Figures) -> list[str]:
        return [row(title, number(figures.get(name, []), "value")) for name, title in SCHEDULER.items()]

    return table(attempts, ("pods", "processor time per pod"), rows, "10,000 nodes and one thread")


def clusterloader(attempts: list[Attempt]) -> list[str]:
    """Has a column for each attempt, because their rates may differ."""
    def rows(figures: Figures) -> list[str]:
        return [row(name, *(number([attempt.outcome.figures.get(name, {})], "value") for attempt in attempts), number(figure, "limit"))
                for name, figure in figures.items()]

    rates = (f"{attempt.outcome.options['--pods-per-second']} pods per second" for attempt in attempts)
    return table(attempts, ("quantity", *rates, "objective"), rows, "separate services and nodes in Kubemark mode")


def requests(attempts: list[Attempt]) -> list[str]:
    def rows(figures: Figures) -> list[str]:
        return [row(title, *numbers(figures.get(name, []), "value", "upstream", "ratio")) for name, title in REQUESTS.items()]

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
    """Shows the last attempt."""
    def rows(_: Figures) -> list[str]:
        failures = attempts[-1].outcome.figures
        caught = {report: [one["outcome"] == "caught", *(linter in str(one["linters"]).split() for linter in LINTERS)]
                  for report, one in failures.items()}
        return [*(row(report, f"`{failures[report]['verdict']}`" if by[0] else "**missed**", *("caught" if one else "missed" for one in by[1:]))
                  for report, by in caught.items()),
                row(f"caught, of {len(caught)}", *(str(sum(by[column] for by in caught.values())) for column in range(1 + len(LINTERS))))]

    return table(attempts, ("failure", "Myriad", *LINTERS), rows, "`tests/upstream/manifests failures`")


def manifest_releases(attempts: list[Attempt]) -> list[str]:
    def rows(_: Figures) -> list[str]:
        return [row(title, number([attempt.outcome.figures.get(outcome, {"value": 0}) for attempt in attempts], "value"))
                for outcome, title in PAIRS.items()]

    return table(attempts, ("verdict", "pairs of releases"), rows, "`tests/upstream/manifests releases`")


def manifest_times(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("upgrade of", "median time"), load_rows(attempts, ("manifests",), "value"), "`tests/benchmarks/manifests`")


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
    """States the figures of the attempts that passed and that both compared systems finished, if these include the last one."""
    sentence, wanted = HEADLINES[part]
    complete = [attempt for attempt in attempts if not attempt.outcome.failed
                and all(number([attempt.outcome.figures.get(name, {})], key) for name, key in wanted)]
    if not complete or complete[-1] is not attempts[-1]:
        return f"- There is no complete recorded run of {BENCHMARKS[part].title}."
    figures = collected(complete)
    values = [number(figures.get(name, []), key) for name, key in wanted]
    failed = f", of which {len(attempts) - len(complete)} failed" if len(complete) < len(attempts) else ""
    rounds = {attempt.outcome.options.get("--rounds") for attempt in complete}
    remarks = [f"{len(attempts)} attempts{failed}"] if len(attempts) > 1 else []
    remarks += ["one round"] if rounds == {"1"} else []
    not_ready = max((float(figure.get("value", 0)) for figure in figures.get("rollout: most nodes NotReady", [])), default=0.0)
    remarks += [f"up to {formatted(not_ready)} of the nodes became NotReady at a time"] if not_ready else []
    return f"- {sentence.format(*values)}" + (f"\n  ({'; '.join(remarks)})." if remarks else ".")


def provenance(parts: list[list[Attempt]]) -> list[str]:
    """Returns a paragraph with the code and the machines of some parts. It names a commit only if all of them last ran on it."""
    if not parts:
        return []
    versions = " and ".join(sorted({attempts[-1].version for attempts in parts}))
    commits = {attempts[-1].commit for attempts in parts}
    code = f"commit {commits.pop()}" if len(commits) == 1 else f"at {len(commits)} commits that the linked pages name"
    return ["", f"Measured with version {versions}, {code}, on {machines(attempt for attempts in parts for attempt in attempts)}."]


def headlines(record: Record) -> list[str]:
    return [*(headline(part, record.get(part, [])) for part in HEADLINES), *provenance([record[part] for part in HEADLINES if part in record])]

"""Formats the recorded figures of the benchmarks as tables and headlines."""
import math
from collections.abc import Callable, Iterable

from parts import BENCHMARKS, STORE_LOADS
from record import Attempt, Figure, Record

ONE_PROCESS = "all services in one process"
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
STORE_METRICS = {"RATE": "per second", "MEGABYTES_PER_SECOND": "MB/s", "SERVER_MICROS": "server CPU per request, µs", "P50_MILLIS": "p50, ms",
                 "P99_MILLIS": "p99, ms", "MEMORY": "resident memory, MiB", "EXTRA_MEMORY": "peak memory growth, MiB",
                 "SECONDS": "seconds until reads are served"}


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
    low, high = formatted(min(values)), formatted(max(values))
    return f"{low if low == high else f'{low} to {high}'} {'' if key == 'ratio' else figures[0].get('unit', '')}".strip()


def tested(attempts: list[Attempt]) -> str:
    """Names the code of the last attempt. The others ran on the same, also if their commit is another."""
    return f"{attempts[-1].version}, commit {attempts[-1].commit}" + (f", {len(attempts)} attempts" if len(attempts) > 1 else "")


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
        return ["There is no recorded run."]
    failures = [f"**{'This run' if len(attempts) == 1 else f'Attempt {position}'} failed:** {'; '.join(failed)}."
                for position, attempt in enumerate(attempts, 1) if (failed := attempt.outcome.failed)]
    return [row(*columns), "|---" * len(columns) + "|", *rows(collected(attempts)),
            "", f"Measured with {configuration}; version {tested(attempts)}, on {machines(attempts)}.", *failures]


def rollout_rows(*keys: str) -> Callable[[Figures], list[str]]:
    return lambda figures: [row(name.partition(": ")[2], *numbers(figure, *keys)) for name, figure in figures.items()]


def rollout(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad", "real programs with KWOK", "ratio"), rollout_rows("value", "upstream", "ratio"), ONE_PROCESS)


def large_rollout(attempts: list[Attempt]) -> list[str]:
    return table(attempts, ("quantity", "Myriad"), rollout_rows("value"), ONE_PROCESS)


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


HEADLINES = {
    "bench-rollout": ("With all services in one process, [10,000 pods on 1,000 nodes](docs/performance/cluster.md) are ready in {}:\n"
                      "  {} times as fast as on the real control plane with KWOK, in {} instead of {}",
                      [("rollout: all pods ready", "value"), ("rollout: all pods ready", "ratio"),
                       ("rollout: memory, all pods ready", "value"), ("rollout: memory, all pods ready", "upstream")]),
    "bench-large": ("In one process, [500,000 pods on 50,000 nodes](docs/performance/cluster.md#50000-nodes-and-500000-pods) are ready in {}, in {}",
                    [("rollout: all pods ready", "value"), ("rollout: memory, all pods ready", "value")]),
    "bench-requests": ("[A list of 50,000 pods](docs/performance/bench.md#requests) as protobuf is {} times as fast as from kube-apiserver",
                       [("list: protobuf, p50", "ratio")]),
    "bench-store": ("With one member, [the store](docs/performance/store.md) takes {} times as many writes per second as etcd",
                    [("put: RATE", "ratio")]),
}
"""For each benchmark, a sentence of the README and the numbers that fill it in."""


def headline(part: str, attempts: list[Attempt]) -> str:
    """States the figures of the attempts that were complete, provided that the last one was."""
    sentence, wanted = HEADLINES[part]
    complete = [attempt for attempt in attempts if not attempt.outcome.failed]
    values = [number(collected(complete).get(name, []), key) for name, key in wanted]
    if not all(values) or attempts[-1].outcome.failed:
        return f"- There is no complete recorded run of {BENCHMARKS[part].title}."
    failed = f", of which {len(attempts) - len(complete)} failed" if len(complete) < len(attempts) else ""
    return f"- {sentence.format(*values)}\n  (version {tested(attempts)}{failed})."


def headlines(record: Record) -> list[str]:
    return [*(headline(part, record.get(part, [])) for part in HEADLINES),
            *hardware(attempt for part in HEADLINES for attempt in record.get(part, []))]

"""Formats the recorded figures of the benchmarks as tables and headlines."""
import math
from collections.abc import Callable, Iterable

from parts import BENCHMARKS, STORE_LOADS
from record import Figure, Result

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


def number(figure: Figure, key: str) -> str:
    """Formats one of a figure's numbers as `myriad bench` does; empty if it is missing, or a ratio to zero."""
    value = float(figure.get(key, math.nan))
    if not math.isfinite(value):
        return ""
    digits = 0 if value >= 10 or value.is_integer() else 1 if value >= 1 else 2
    return f"{value:,.{digits}f} {'' if key == 'ratio' else figure.get('unit', '')}".strip()


def row(*cells: str) -> str:
    return f"| {' | '.join(cells)} |"


def hardware(results: Iterable[Result]) -> list[str]:
    """Returns a paragraph that names the machines of these results; nothing if there are no results."""
    machines = sorted({result.hardware for result in results})
    return ["", f"Hardware: {'; '.join(machines)}."] if machines else []


def numbers(figure: Figure, *keys: str) -> list[str]:
    return [number(figure, key) for key in keys]


def table(result: Result | None, columns: tuple[str, ...], rows: Callable[[dict[str, Figure]], list[str]], configuration: str) -> list[str]:
    if result is None:
        return ["There is no recorded run."]
    failures = [f"**This run failed:** {'; '.join(result.outcome.failed)}."] if result.outcome.failed else []
    return [row(*columns), "|---" * len(columns) + "|", *rows(result.outcome.figures),
            "", f"Measured with {configuration}; version {result.tested}, on {result.hardware}.", *failures]


def rollout_rows(*keys: str) -> Callable[[dict[str, Figure]], list[str]]:
    return lambda figures: [row(name.partition(": ")[2], *numbers(figure, *keys)) for name, figure in figures.items()]


def rollout(result: Result | None) -> list[str]:
    return table(result, ("quantity", "Myriad", "real programs with KWOK", "ratio"), rollout_rows("value", "upstream", "ratio"), ONE_PROCESS)


def large_rollout(result: Result | None) -> list[str]:
    return table(result, ("quantity", "Myriad"), rollout_rows("value"), ONE_PROCESS)


def requests(result: Result | None) -> list[str]:
    def rows(figures: dict[str, Figure]) -> list[str]:
        return [row(title, *numbers(figures.get(name, {}), "value", "upstream", "ratio")) for name, title in REQUESTS.items()]

    return table(result, ("quantity", "Myriad", "kube-apiserver", "ratio"), rows, "the API server and the store in one process")


def store(result: Result | None) -> list[str]:
    def rows(figures: dict[str, Figure]) -> list[str]:
        lines = []
        for load, title in STORE_LOADS.items():
            measured = [(unit, figures[f"{load}: {metric}"]) for metric, unit in STORE_METRICS.items() if f"{load}: {metric}" in figures]
            lines += [row("" if index else title, unit, *numbers(figure, "etcd", "myriad", "ratio")) for index, (unit, figure) in enumerate(measured)]
        return lines

    return table(result, ("load", "quantity", "etcd", "Myriad", "ratio"), rows, "each member in its own process")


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


def headline(part: str, result: Result | None) -> str:
    sentence, wanted = HEADLINES[part]
    figures = result.outcome.figures if result and not result.outcome.failed else {}
    values = [number(figures.get(name, {}), key) for name, key in wanted]
    if result is None or not all(values):
        return f"- There is no complete recorded run of {BENCHMARKS[part].title}."
    return f"- {sentence.format(*values)}\n  (version {result.tested})."


def headlines(results: dict[str, Result]) -> list[str]:
    return [*(headline(part, results.get(part)) for part in HEADLINES), *hardware(results[part] for part in HEADLINES if part in results)]

"""Reads ClusterLoader2's reports. It passes measurements that have no samples, so each objective is checked again here."""
import dataclasses
import datetime
import json
import re
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass
from pathlib import Path

LOG = "clusterloader.log"
FAILURE_LENGTH_MAX = 600
SKIPPED = {
    "InClusterNetworkLatency, DnsLookupLatency": "their probes need running containers",
    "NetworkProgrammingLatency, kube-proxy's iptables failures": "no kube-proxy runs",
    "EtcdMetrics, SchedulingMetrics, CPU and memory profiles": "they need SSH or a registered control plane node, and Go's profiler",
    "ResourceUsageSummary, SystemPodMetrics, ClusterOOMsTracker": "there are no system pods and kernels; no service may exit instead",
}


@dataclass(frozen=True)
class Figure:
    """A measurement with its objective. Its value is None if ClusterLoader2 reported no samples."""

    name: str
    value: float | None
    unit: str
    limit: float
    at_least: bool = False
    of: str = ""

    @property
    def met(self) -> bool:
        return self.value is not None and (self.value >= self.limit if self.at_least else self.value <= self.limit)


@dataclass(frozen=True)
class Result:
    figures: list[Figure]
    failures: list[str]


def started_step(line: str) -> str:
    found = re.search(r'Step "(.*)" started', line)
    return found[1] if found else ""


def summary(out: Path, name: str) -> dict:
    files = sorted((out / "reports").glob(f"{name}_load_*.json"))
    return json.loads(files[-1].read_text()) if files else {}


def slowest(name: str, calls: list[dict], limit_seconds: int) -> Figure:
    """Returns the highest 99th percentile among the combinations of resource and verb."""
    worst = max(calls, key=lambda call: call["data"]["Perc99"], default=None)
    if worst is None or worst["data"]["Perc99"] <= 0:
        return Figure(name, None, "s", limit_seconds)
    labels = worst["labels"]
    request = f"{labels['Verb']} {'/'.join(filter(None, [labels['Resource'], labels['Subresource']]))}"
    return Figure(name, worst["data"]["Perc99"] / 1000, "s", limit_seconds, of=request)


def figures(out: Path) -> list[Figure]:
    calls = [call for call in summary(out, "APIResponsivenessPrometheus_simple").get("dataItems") or [] if call["labels"]["Resource"]]
    single = [call for call in calls if call["labels"]["Scope"] == "resource"]
    reads = ("GET", "LIST", "WATCHLIST")
    starts = [item["data"]["Perc99"] / 1000 for item in summary(out, "PodStartupLatency_PodStartupLatency").get("dataItems") or []
              if item["labels"]["Metric"] == "pod_startup" and item["data"]["Perc99"] > 0]
    return [
        slowest("writes, p99", [call for call in single if call["labels"]["Verb"] not in reads], 1),
        slowest("reads of one object, p99", [call for call in single if call["labels"]["Verb"] in reads], 1),
        slowest("lists, p99", [call for call in calls if call["labels"]["Scope"] != "resource"], 30),
        Figure("pod startup, p99", max(starts, default=None), "s", 5),
        Figure("scheduling throughput, maximum", summary(out, "SchedulingThroughput").get("max"), "pods/s", 100, at_least=True),
        Figure("API availability", summary(out, "APIAvailability").get("clusterMetrics", {}).get("availabilityPercentage"), "%", 99.5, at_least=True),
    ]


def failed_steps(out: Path) -> list[str]:
    junit = out / "reports/junit.xml"
    if not junit.exists():
        return ["ClusterLoader2 wrote no JUnit report"]
    return [f"{case.get('name')}: {' '.join((failure.text or '').split())[:FAILURE_LENGTH_MAX]}"
            for case in ElementTree.parse(junit).getroot().iter("testcase") for failure in case.iter("failure")]


def unstable(nodes: list[dict], begin: datetime.datetime) -> list[str]:
    """Returns the names of the nodes that have not been ready ever since the test began."""
    return [node["metadata"]["name"] for node in nodes if not any(
        condition["type"] == "Ready" and condition["status"] == "True" and datetime.datetime.fromisoformat(condition["lastTransitionTime"]) <= begin
        for condition in node["status"].get("conditions", []))]


def read(out: Path, exit_code: int, exits: list[dict], nodes: list[dict], begin: datetime.datetime) -> Result:
    """Judges a run by its reports, the services that exited, and the Nodes at its end."""
    measured = figures(out)
    failures = failed_steps(out)
    if exit_code:
        failures.append(f"ClusterLoader2 exited with {exit_code}; see {out / LOG}")
    failures += [f"{figure.name}: {'not measured' if figure.value is None else 'objective missed'}" for figure in measured if not figure.met]
    failures += [f"a service exited: {json.dumps(death)}" for death in exits]
    if names := unstable(nodes, begin):
        failures.append(f"{len(names)} nodes were not always ready, such as {names[0]}")
    return Result(measured, failures)


def as_json(result: Result) -> str:
    return json.dumps({"passed": not result.failures, "figures": [dataclasses.asdict(figure) | {"met": figure.met} for figure in result.figures],
                       "skipped": SKIPPED, "failures": result.failures}, indent=2)


def as_text(result: Result) -> str:
    def line(figure: Figure) -> str:
        value = "not measured" if figure.value is None else f"{figure.value:.2f} {figure.unit}"
        objective = f"{'>=' if figure.at_least else '<='} {figure.limit:g} {figure.unit}: {'met' if figure.met else 'MISSED'}"
        return f"{figure.name:32}{value:>16}  {objective:24}{figure.of}".rstrip()

    return "\n".join([*map(line, result.figures), "", *(f"skipped: {name}: {reason}" for name, reason in SKIPPED.items()), "",
                      *(f"failed: {failure}" for failure in result.failures), "FAILED" if result.failures else "PASSED"])

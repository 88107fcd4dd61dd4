"""Reads from a real control plane's objects whether its components have work left, and what has gone wrong."""
import collections
from collections.abc import Callable, Iterator

ZONE = "topology.kubernetes.io/zone"
PROBE = "probe"
UNREACHABLE = "node.kubernetes.io/unreachable"


def name(item: dict) -> str:
    return item["metadata"]["name"]


def app(item: dict) -> str:
    """Returns the workload of a pod or ReplicaSet. Names of workloads are unique across kinds and namespaces."""
    return item["metadata"].get("labels", {}).get("app", "")


def node_of(pod: dict) -> str:
    return pod["spec"].get("nodeName", "")


def condition(item: dict, kind: str) -> dict:
    return next((one for one in item["status"].get("conditions", []) if one["type"] == kind), {})


def is_ready(item: dict) -> bool:
    return condition(item, "Ready").get("status") == "True"


def is_terminating(pod: dict) -> bool:
    return "deletionTimestamp" in pod["metadata"]


def is_daemon(pod: dict) -> bool:
    return any(owner["kind"] == "DaemonSet" for owner in pod["metadata"].get("ownerReferences", []))


def has_taint(node: dict, key: str, effect: str) -> bool:
    return any((taint["key"], taint["effect"]) == (key, effect) for taint in node["spec"].get("taints", []))


def stays_on_unreachable_node(pod: dict) -> bool:
    return any(one.get("key", UNREACHABLE) == UNREACHABLE and one.get("effect", "NoExecute") == "NoExecute"
               and "tolerationSeconds" not in one for one in pod["spec"].get("tolerations", []))


class State:
    """The objects at about one moment, by resource; each is listed on first use. `off` names the nodes that are switched off."""

    def __init__(self, fetch: Callable[[str], list[dict]], off: set[str]) -> None:
        self.fetch = fetch
        self.off = frozenset(off)
        self.lists: dict[str, list[dict]] = {}

    def __getitem__(self, resource: str) -> list[dict]:
        if resource not in self.lists:
            self.lists[resource] = [item for item in self.fetch(resource) if app(item) != PROBE]
        return self.lists[resource]

    def active_pods(self) -> list[dict]:
        return [pod for pod in self["pods"] if not is_terminating(pod) and pod["status"]["phase"] in ("Pending", "Running")]

    def owned_pods(self, owner: dict) -> list[dict]:
        return [pod for pod in self.active_pods()
                if any(one["uid"] == owner["metadata"]["uid"] for one in pod["metadata"].get("ownerReferences", []))]

    def running_nodes(self) -> set[str]:
        return {name(node) for node in self["nodes"]} - self.off

    def ready(self, daemon_nodes: set[str] | None = None) -> collections.Counter:
        """Counts ready pods by workload; those of DaemonSets only on `daemon_nodes`, if given."""
        return collections.Counter(app(pod) for pod in self.active_pods() if is_ready(pod)
                                   and (daemon_nodes is None or not is_daemon(pod) or node_of(pod) in daemon_nodes))

    def pending(self) -> collections.Counter:
        return collections.Counter(app(pod) for pod in self.active_pods() if pod["status"]["phase"] == "Pending"
                                   and not (is_daemon(pod) and node_of(pod) in self.off))

    def not_created(self) -> collections.Counter:
        missing: collections.Counter = collections.Counter()
        for owner in self["replicasets"] + self["statefulsets"] + self["jobs"]:
            wanted = owner["spec"].get("replicas", owner["spec"].get("parallelism"))
            missing[app(owner["spec"]["template"])] += max(0, wanted - len(self.owned_pods(owner)))
        return +missing

    def desired(self) -> dict[str, int]:
        return {name(one): one["spec"]["replicas"] for one in self["deployments"] + self["statefulsets"]}

    def fingerprint(self) -> list[str]:
        return [pod["metadata"]["resourceVersion"] for pod in self["pods"]]


def lost_replicas(before: State, after: State) -> dict[str, int]:
    """Returns by how many ready pods each workload falls short of what it had and still wants."""
    remaining, desired = after.running_nodes(), after.desired()
    expected = {workload: min(ready, desired.get(workload, ready)) for workload, ready in before.ready(remaining).items()}
    return dict(collections.Counter(expected) - after.ready(remaining))


def problems(before: State, after: State) -> dict[str, dict[str, int]]:
    return {"lost": lost_replicas(before, after), "pending": dict(after.pending()), "notCreated": dict(after.not_created())}


def unfinished(state: State) -> str | None:
    """Names something that a component has yet to do. Silence alone could also mean that it got no CPU time."""
    checks = (node_work, pod_work, workload_work, budget_work, quota_work)
    return next((work for check in checks for work in check(state)), None)


def evictions_are_suspended(state: State, node: dict) -> bool:
    zone = [name(one) for one in state["nodes"] if one["metadata"]["labels"][ZONE] == node["metadata"]["labels"][ZONE]]
    down = len(state.off.intersection(zone))
    return 2 < down < len(zone) and down / len(zone) >= 0.55


def node_work(state: State) -> Iterator[str]:
    for node in state["nodes"]:
        if name(node) not in state.off:
            if not is_ready(node) or has_taint(node, "node.kubernetes.io/not-ready", "NoSchedule"):
                yield f"node {name(node)} is starting"
        elif not has_taint(node, UNREACHABLE, "NoSchedule"):
            yield f"node {name(node)} is not marked as unreachable"
        elif not has_taint(node, UNREACHABLE, "NoExecute") and not evictions_are_suspended(state, node):
            yield f"evictions from node {name(node)} have not begun"
        if node["spec"].get("unschedulable", False) != has_taint(node, "node.kubernetes.io/unschedulable", "NoSchedule"):
            yield f"node {name(node)} lacks the taint of its cordon"


def pod_work(state: State) -> Iterator[str]:
    nodes = {name(node): node for node in state["nodes"]}
    for pod in state["pods"]:
        if not node_of(pod):
            if condition(pod, "PodScheduled").get("reason") != "Unschedulable" or pod["status"].get("nominatedNodeName"):
                yield f"pod {name(pod)} is being scheduled"
        elif node_of(pod) not in nodes:
            yield f"pod {name(pod)} of a deleted node is not collected"
        elif node_of(pod) in state.off:
            evicted = has_taint(nodes[node_of(pod)], UNREACHABLE, "NoExecute") and not stays_on_unreachable_node(pod)
            if is_ready(pod) or (evicted and not is_terminating(pod)):
                yield f"pod {name(pod)} is unaffected by the loss of its node"
        elif is_terminating(pod) or not (is_ready(pod) or pod["status"]["phase"] == "Failed"):
            yield f"pod {name(pod)} is starting or stopping"


def workload_work(state: State) -> Iterator[str]:
    for node in state.running_nodes() - {node_of(pod) for pod in state.active_pods() if is_daemon(pod)}:
        yield f"node {node} has no pod of the DaemonSet"
    for one in state["deployments"] + state["replicasets"] + state["statefulsets"]:
        ready = sum(map(is_ready, state.owned_pods(one))) if one["kind"] != "Deployment" else state.ready()[name(one)]
        if (one["status"].get("observedGeneration"), one["status"].get("readyReplicas", 0)) != (one["metadata"]["generation"], ready):
            yield f"{one['kind']} {name(one)} has an outdated status"
    for one in state["replicasets"]:
        if len(state.owned_pods(one)) != one["spec"]["replicas"] and not condition(one, "ReplicaFailure"):
            yield f"ReplicaSet {name(one)} is scaling"
    for one in state["statefulsets"]:
        pods = [pod for pod in state["pods"] if app(pod) == name(one)]
        if len(pods) < one["spec"]["replicas"] and all(map(is_ready, pods)):
            yield f"StatefulSet {name(one)} is creating pods"
    for job in state["jobs"]:
        if len(state.owned_pods(job)) != job["spec"]["parallelism"]:
            yield f"Job {name(job)} is creating pods"


def budget_work(state: State) -> Iterator[str]:
    for budget in state["poddisruptionbudgets"]:
        status = budget["status"]
        if "observedGeneration" not in status or status.get("disruptedPods") or status["currentHealthy"] != state.ready()[name(budget)]:
            yield f"budget {name(budget)} has an outdated status"


def quota_work(state: State) -> Iterator[str]:
    for quota in state["resourcequotas"]:
        # Each pod there has one CPU, so quotas of pods and of CPUs count alike.
        pods = sum(pod["metadata"]["namespace"] == quota["metadata"]["namespace"] for pod in state.active_pods())
        if list(quota["status"].get("used", {}).values()) != [str(pods)]:
            yield f"quota {name(quota)} has an outdated status"

"""Creates a seeded cluster of `what-if` on upstream's control plane, makes its change for real, and judges the result."""
import subprocess
from collections.abc import Sequence
from pathlib import Path

from clusters import Case, Change, Cluster, Node, foundation
from framework.control_plane import ControlPlane, attempts, manifest, path_of
from framework.programs import RunFailed
from framework.state import State, is_daemon, name, node_of, problems


def create_nodes(plane: ControlPlane, nodes: Sequence[Node]) -> None:
    for node in nodes:
        plane.request("POST", "/api/v1/nodes", node.manifest())


def delete_nodes(plane: ControlPlane, nodes: Sequence[Node]) -> None:
    for node in nodes:
        plane.request("DELETE", path_of("nodes", node.manifest()))


def switch_off(plane: ControlPlane, nodes: Sequence[Node]) -> None:
    for node in nodes:
        plane.off.add(node.name)
        plane.annotate("nodes", node.manifest(), "myriad.io/fail", "unreachable")


def pods_on(plane: ControlPlane, nodes: Sequence[Node]) -> list[dict]:
    names = {node.name for node in nodes}
    return [pod for pod in plane.items("pods") if node_of(pod) in names]


def populate(plane: ControlPlane, cluster: Cluster) -> State:
    create_nodes(plane, cluster.nodes())
    plane.apply([*foundation(), *cluster.policies])
    for items in (cluster.workloads, [cluster.filler]):
        plane.catch_up()
        plane.apply(items)
    state = plane.settle()
    if any((found := problems(state, state)).values()):
        raise RunFailed(f"the cluster is not healthy before the change: {found}")
    return state


def eviction_is_refused(plane: ControlPlane, pod: dict) -> bool:
    eviction = manifest("policy/v1", "Eviction", name(pod), deleteOptions={"dryRun": ["All"]})
    status = plane.request("POST", f"{path_of('pods', pod)}/eviction?dryRun=All", eviction, accepted=(404, 429))
    # An overloaded API server answers with 429 too.
    return any(cause.get("reason") == "DisruptionBudget" for cause in status.get("details", {}).get("causes", []))


def is_blocked(plane: ControlPlane, node: Node, evictable: set[str]) -> bool:
    left = [pod for pod in pods_on(plane, [node]) if pod["metadata"]["uid"] in evictable]
    return bool(left) and all(eviction_is_refused(plane, pod) for pod in left)


def await_drains(plane: ControlPlane, drains: dict[Node, subprocess.Popen], evictable: set[str]) -> list[Node]:
    """Returns the blocked nodes: the cluster has settled, and budgets refuse the eviction of every pod that is left on them."""
    def running() -> list[Node]:
        return [node for node, process in drains.items() if process.poll() is None]

    for _ in attempts(lambda: "a drain is neither complete nor blocked", interval=0):
        settled = plane.settle(until=lambda: not running())
        nodes = running()
        if not nodes or (all(is_blocked(plane, node, evictable) for node in nodes) and plane.state().fingerprint() == settled.fingerprint()):
            return nodes


def drain_nodes(plane: ControlPlane, nodes: Sequence[Node]) -> list[Node]:
    """Returns the nodes whose drain is blocked."""
    plane.run(plane.kubectl("cordon", *(node.name for node in nodes)))
    plane.catch_up()
    evictable = {pod["metadata"]["uid"] for pod in pods_on(plane, nodes) if not is_daemon(pod)}
    flags = ["--ignore-daemonsets", "--delete-emptydir-data", "--force"]
    drains = {node: plane.spawn(f"drain-{node.name}", plane.kubectl("drain", node.name, *flags)) for node in nodes}
    blocked = await_drains(plane, drains, evictable)
    for node, process in drains.items():
        if node in blocked:
            process.kill()
        elif process.returncode != 0:
            raise RunFailed(f"kubectl drain {node.name}: {(plane.directory / f'drain-{node.name}.log').read_text()[-500:]}")
    return blocked


def lose(plane: ControlPlane, change: Change) -> dict:
    switch_off(plane, change.nodes)
    return {}


def remove(plane: ControlPlane, change: Change) -> dict:
    delete_nodes(plane, change.nodes)
    return {}


def apply(plane: ControlPlane, change: Change) -> dict:
    plane.apply(change.manifests)
    return {}


def drain(plane: ControlPlane, change: Change) -> dict:
    create_nodes(plane, change.added)
    plane.catch_up()
    blocked = drain_nodes(plane, change.nodes)
    # Replacements that tolerate the cordon have to be placed while the drained nodes still look healthy.
    plane.catch_up()
    switch_off(plane, [node for node in change.nodes if node not in blocked])
    return {"blockedNodes": [node.name for node in blocked]}


def finish_wave(plane: ControlPlane, wave: Sequence[Node], surge: int) -> None:
    delete_nodes(plane, wave)
    for pod in pods_on(plane, wave):
        plane.request("DELETE", f"{path_of('pods', pod)}?gracePeriodSeconds=0", accepted=(404,))
    create_nodes(plane, [node.successor() for node in wave[surge:]])
    plane.settle()


def upgrade(plane: ControlPlane, change: Change) -> dict:
    nodes = sorted(change.nodes, key=lambda node: (node.zone, node.name))
    size = change.surge + change.max_unavailable
    waves = [nodes[first:first + size] for first in range(0, len(nodes), size)]
    blocked, pending, completed = [], {}, 0
    for number, wave in enumerate(waves, start=1):
        create_nodes(plane, [node.successor() for node in wave[:change.surge]])
        plane.catch_up()
        if blocked := drain_nodes(plane, wave):
            break
        # No pod was pending before the upgrade, since `populate` requires a healthy cluster.
        if pods := plane.settle().pending():
            pending[number] = dict(pods)
        finish_wave(plane, wave, change.surge)
        completed = number
    return {"blockedNodes": [node.name for node in blocked], "pendingInWaves": pending,
            "upgrade": {"waves": len(waves), "completedWaves": completed}}


CHANGES = {"lose": lose, "remove": remove, "apply": apply, "drain": drain, "upgrade": upgrade}


def observe(case: Case, work: Path, dump: Path) -> dict:
    """Writes the cluster before the change to `dump`, and returns upstream's verdict with its reasons."""
    plane = ControlPlane(work)
    try:
        plane.start()
        before = populate(plane, case.cluster)
        plane.dump(dump)
        found = CHANGES[case.change.verb](plane, case.change)
        found |= problems(before, plane.settle())
        plane.require_no_flapping()
    finally:
        plane.stop()
    return {"verdict": "problems" if any(value for key, value in found.items() if key != "upgrade") else "safe", **found}

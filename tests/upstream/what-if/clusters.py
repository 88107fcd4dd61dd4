"""The seeded clusters of `what-if`, each with one change.

A seed selects a kind of change, a theme, and whether the theme's safe or broken variant is built. The rest is random: nodes,
and background workloads that survive the change.

The scheduler's choice between equal nodes must not decide a verdict. So pods request one CPU, called a slot here; the more
constrained a workload is, the higher is its priority; and an unconstrained workload of the lowest priority fills the cluster.
Whether everything fits then depends on the number of slots alone.
"""
import copy
import dataclasses
import random
from collections.abc import Callable, Iterator

from framework.control_plane import manifest, selector
from framework.state import ZONE

HOST = "kubernetes.io/hostname"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
ZONES = ("a", "b", "c")
DEDICATED = {"key": "dedicated", "value": "batch", "effect": "NoSchedule"}
EVERYTHING = [{"operator": "Exists"}]
PRIORITIES = ("filler", "plain", "pool", "apart", "spread", "together", "zone", "volume", "subject", "urgent", "bare", "agent")
MANIFESTS = "apply.json"


@dataclasses.dataclass(frozen=True)
class Node:
    name: str
    pool: str
    zone: str
    slots: int

    def manifest(self) -> dict:
        labels = {ZONE: self.zone, HOST: self.name, "pool": self.pool, "myriad.io/simulated": "true"}
        # One more CPU for the pod of the DaemonSet.
        return manifest("v1", "Node", self.name, {"labels": labels}, spec={"taints": [DEDICATED] if self.pool == "batch" else []},
                        status={"capacity": {"cpu": self.slots + 1, "memory": "32Gi"}})

    def successor(self) -> "Node":
        return dataclasses.replace(self, name=f"{self.name}-next")


@dataclasses.dataclass(frozen=True)
class Change:
    """`verb` is the flag of `myriad what-if`, and `nodes` are those that `selector` matches."""
    verb: str
    selector: str = ""
    nodes: tuple[Node, ...] = ()
    added: tuple[Node, ...] = ()
    manifests: tuple[dict, ...] = ()
    surge: int = 0
    max_unavailable: int = 0

    def arguments(self) -> list[str]:
        arguments = [f"--{self.verb}", MANIFESTS if self.manifests else self.selector]
        if self.added:
            arguments += ["--add-nodes", f"{self.added[0].pool}={len(self.added)}"]
        if self.verb == "upgrade":
            arguments += ["--surge", str(self.surge), "--max-unavailable", str(self.max_unavailable)]
        return arguments


def template(name: str, priority: str, **spec: object) -> dict:
    container = {"name": "app", "image": "pause", "resources": {"requests": {"cpu": "1"}}}
    # A quota counts a pod on a lost node until its grace period has passed twice.
    return {"metadata": {"labels": {"app": name}},
            "spec": {"containers": [container], "priorityClassName": priority, "terminationGracePeriodSeconds": 2, **spec}}


def pod_spec(workload: dict) -> dict:
    return workload["spec"]["template"]["spec"]


def container(workload: dict) -> dict:
    return pod_spec(workload)["containers"][0]


def term(key: str, values: list[str]) -> dict:
    return {"matchExpressions": [{"key": key, "operator": "In", "values": values}]}


def requires(key: str, *values: str) -> dict:
    return {"affinity": {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [term(key, list(values))]}}}}


def prefers(key: str, value: str) -> dict:
    """Starts at least one pod on the nodes that will change, without keeping it there."""
    return {"affinity": {"nodeAffinity": {PREFERRED: [{"weight": 100, "preference": term(key, [value])}]}}}


def apart(name: str) -> dict:
    return {"affinity": {"podAntiAffinity": {REQUIRED: [{"topologyKey": HOST, "labelSelector": selector(name)}]}}}


def spread(name: str, taints_policy: str) -> dict:
    return {"topologySpreadConstraints": [{"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
                                           "nodeTaintsPolicy": taints_policy, "labelSelector": selector(name)}]}


def rolling(surge: int, unavailable: int) -> dict:
    return {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}


def volume(zone: str, index: int) -> dict:
    return manifest("v1", "PersistentVolume", f"{zone}{index}", spec={
        "storageClassName": "zonal", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"],
        "csi": {"driver": "disk.example.com", "volumeHandle": f"{zone}{index}"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [term(ZONE, [zone])]}}})


def foundation() -> Iterator[dict]:
    yield manifest("v1", "Namespace", "shop")
    yield manifest("v1", "LimitRange", "defaults", {"namespace": "shop"},
                   spec={"limits": [{"type": "Container", "defaultRequest": {"cpu": "1"}}]})
    for rank, name in enumerate(PRIORITIES):
        yield manifest("scheduling.k8s.io/v1", "PriorityClass", name, value=100 * rank)
    yield manifest("storage.k8s.io/v1", "StorageClass", "zonal", provisioner="kubernetes.io/no-provisioner",
                   volumeBindingMode="WaitForFirstConsumer")
    yield from (volume(zone, index) for zone in ZONES for index in range(4))
    yield manifest("apps/v1", "DaemonSet", "agent",
                   spec={"selector": selector("agent"), "template": template("agent", "agent", tolerations=[DEDICATED])})


class Cluster:
    """Themes change the pool `old` or the zone `zone`. The pool `batch` is tainted, so its slots are of no use to most pods."""

    def __init__(self, dice: random.Random, kind: str) -> None:
        self.dice = dice
        self.slots = dice.choice([8, 10])
        self.zone = dice.choice(ZONES)
        self.sizes = {(pool, zone): dice.choice([1, 1, 2]) for pool in ("old", "new") for zone in ZONES}
        if kind == "upgrade":
            self.sizes |= {("old", zone): 1 for zone in ZONES} | {("old", dice.choice(ZONES)): dice.randint(1, 2)}
        self.has_batch_pool = dice.random() < 0.4
        # Whether background workloads have to survive without `zone`.
        self.zone_at_risk = kind == "lose"
        self.used_slots = 0
        self.policies: list[dict] = []
        self.workloads: list[dict] = []
        self.filler: dict = {}

    def other_zones(self) -> list[str]:
        return [zone for zone in ZONES if zone != self.zone]

    def nodes(self, pool: str = "", zone: str = "") -> tuple[Node, ...]:
        sizes = self.sizes | {("batch", self.other_zones()[0]): int(self.has_batch_pool)}
        every = (Node(f"{key[0]}-{key[1]}{index}", *key, self.slots) for key, size in sizes.items() for index in range(size))
        return tuple(node for node in every if pool in ("", node.pool) and zone in ("", node.zone))

    def untainted(self) -> int:
        return sum(self.sizes.values())

    def target(self) -> Node:
        return self.nodes("old", self.zone)[0]

    def sheltered(self) -> dict:
        """Keeps a pod on nodes that no theme changes."""
        return {"nodeSelector": {"pool": "new", ZONE: self.dice.choice(self.other_zones())}}

    def leave_only_old_nodes_in_zone(self) -> None:
        self.sizes |= {("new", zone): 2 for zone in self.other_zones()} | {("new", self.zone): 0, ("old", self.zone): 1}
        self.zone_at_risk = True

    def of_node(self, verb: str, **fields: object) -> Change:
        return Change(verb, self.target().name, (self.target(),), **fields)

    def of_zone(self, verb: str) -> Change:
        return Change(verb, f"{ZONE}={self.zone}", self.nodes(zone=self.zone))

    def of_pool(self, verb: str, **fields: object) -> Change:
        return Change(verb, "pool=old", self.nodes("old"), **fields)

    def deployment(self, name: str, replicas: int, priority: str, **spec: object) -> dict:
        self.used_slots += replicas
        self.workloads.append(manifest("apps/v1", "Deployment", name, spec={
            "replicas": replicas, "selector": selector(name), "template": template(name, priority, **spec)}))
        return self.workloads[-1]

    def stateful_set(self, name: str, priority: str, **spec: object) -> dict:
        workload = self.deployment(name, 2, priority, **spec)
        workload["kind"] = "StatefulSet"
        workload["spec"] |= {"serviceName": name, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {
            "storageClassName": "zonal", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]}
        container(workload)["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        self.policies.append(manifest("v1", "Service", name, spec={"clusterIP": "None", "selector": {"app": name}}))
        return workload

    def bare_pod(self, name: str, **spec: object) -> None:
        self.used_slots += 1
        pod = template(name, "bare", **spec)
        self.workloads.append(manifest("v1", "Pod", name, pod["metadata"], spec=pod["spec"]))

    def batch_deployment(self, name: str, replicas: int) -> dict:
        self.has_batch_pool = True
        self.used_slots -= replicas  # these are slots of the tainted pool
        return self.deployment(name, replicas, "pool", nodeSelector={"pool": "batch"}, tolerations=[DEDICATED])

    def deployment_with_quota(self, replicas: int, spare: int) -> dict:
        workload = self.deployment("cart", replicas, "plain")
        workload["metadata"]["namespace"] = "shop"
        del container(workload)["resources"]  # the LimitRange provides them
        hard = {self.dice.choice(["pods", "requests.cpu"]): str(replicas + spare)}
        self.policies.append(manifest("v1", "ResourceQuota", "shop", {"namespace": "shop"}, spec={"hard": hard}))
        return workload

    def budget(self, workload: dict, *, blocking: bool = False) -> None:
        name, replicas = workload["metadata"]["name"], workload["spec"]["replicas"]
        # Percentages are rounded up, for both fields.
        limits = ([{"maxUnavailable": 0}, {"minAvailable": replicas}, {"minAvailable": "100%"}, {"minAvailable": "90%"}] if blocking
                  else [{"maxUnavailable": 1}, {"maxUnavailable": "10%"}, {"minAvailable": replicas - 1}, {"minAvailable": "50%"}])
        self.policies.append(manifest("policy/v1", "PodDisruptionBudget", name, workload["metadata"],
                                      spec={"selector": selector(name), **self.dice.choice(limits)}))

    def fill(self, *, without: int = 0, free: int | None = None) -> None:
        """Adds the background, and so many pods that `free` slots would be left with `without` nodes less."""
        add_background(self)
        free = self.dice.randint(2, 6) if free is None else free
        self.deployment("filler", max(1, (self.untainted() - without) * self.slots - self.used_slots - free), "filler")
        # It is created last, so that the others start where they prefer to.
        self.filler = self.workloads.pop()

    def margin(self, broken: bool) -> int:
        return self.dice.randint(1, 3) * (-1 if broken else 1)


def add_database(cluster: Cluster) -> dict:
    database = cluster.stateful_set("database", "volume", **(requires(ZONE, *cluster.other_zones()) if cluster.zone_at_risk else {}))
    if cluster.dice.random() < 0.5:
        affinity = {"podAffinity": {REQUIRED: [{"topologyKey": ZONE, "labelSelector": selector("database")}]}}
        cluster.deployment("together", 2, "together", affinity=affinity)
    return database


def add_background(cluster: Cluster) -> None:
    dice = cluster.dice
    taints_policy = "Honor" if cluster.zone_at_risk else dice.choice(["Honor", "Ignore"])
    makers = [
        lambda: cluster.deployment("plain", dice.randint(2, 3), "plain", volumes=[{"name": "scratch", "emptyDir": {}}]),
        lambda: cluster.deployment("pinned", 2, "pool", nodeSelector={"pool": "new"}),
        lambda: cluster.deployment("zonal", 2, "zone", **requires(ZONE, dice.choice(cluster.other_zones()))),
        lambda: cluster.deployment("apart", 2, "apart", **apart("apart")),
        lambda: cluster.deployment("spread", 3, "spread", **spread("spread", taints_policy)),
        lambda: add_database(cluster),
        lambda: cluster.bare_pod("debug", **cluster.sheltered()),
        lambda: cluster.deployment("tolerant", 1, "zone", tolerations=EVERYTHING, **cluster.sheltered()),
    ]
    if not any(policy["kind"] == "ResourceQuota" for policy in cluster.policies):
        makers.append(lambda: cluster.deployment_with_quota(2, spare=dice.choice([0, 2, 4])))
    for make in dice.sample(makers, dice.randint(4, 5)):
        workload = make()
        if workload and dice.random() < 0.5:
            cluster.budget(workload)
    if cluster.has_batch_pool:
        cluster.batch_deployment("reports", 2)


def lose_capacity_of_zone(cluster: Cluster, broken: bool) -> Change:
    change = cluster.of_zone("lose")
    cluster.fill(without=len(change.nodes), free=cluster.margin(broken))
    return change


def lose_capacity_beside_tainted_pool(cluster: Cluster, broken: bool) -> Change:
    cluster.has_batch_pool = True
    cluster.fill(without=1, free=cluster.margin(broken))
    return cluster.of_node("lose")


def lose_domain_of_spread(cluster: Cluster, broken: bool) -> Change:
    cluster.deployment("web", cluster.dice.randint(3, 5), "subject", **spread("web", "Ignore" if broken else "Honor"))
    change = cluster.of_zone("lose")
    cluster.fill(without=len(change.nodes))
    return change


def lose_pod_of_stateful_set(cluster: Cluster, broken: bool) -> Change:
    placement = prefers(HOST, cluster.target().name) if broken else {"nodeSelector": {"pool": "new", ZONE: cluster.zone}}
    cluster.stateful_set("ledger", "subject", **placement)
    cluster.fill(without=1)
    return cluster.of_node("lose")


def lose_tolerating_pod(cluster: Cluster, broken: bool) -> Change:
    limited = [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 10}]
    cluster.deployment("web", 2, "subject", tolerations=EVERYTHING if broken else limited, **prefers(HOST, cluster.target().name))
    cluster.fill(without=1)
    return cluster.of_node("lose")


def lose_most_of_zone(cluster: Cluster, broken: bool) -> Change:
    """In a small zone, evictions are suspended once more than two nodes and 55% are not ready, unless all are."""
    cluster.sizes |= {("old", cluster.zone): 3 if broken else 2, ("new", cluster.zone): 1}
    nodes = cluster.nodes("old", cluster.zone)
    cluster.fill(without=len(nodes))
    return Change("lose", f"{ZONE}={cluster.zone},pool=old", nodes)


def remove_node_with_volume(cluster: Cluster, broken: bool) -> Change:
    cluster.stateful_set("ledger", "subject", **prefers(HOST, cluster.target().name))
    change = cluster.of_zone("remove") if broken else cluster.of_node("remove")
    cluster.fill(without=len(change.nodes))
    return change


def drain_old_pool(cluster: Cluster, free: int | None = None) -> Change:
    cluster.fill(without=len(cluster.nodes("old")), free=free)
    return cluster.of_pool("drain")


def drain_capacity(cluster: Cluster, broken: bool) -> Change:
    return drain_old_pool(cluster, cluster.margin(broken))


def drain_with_budget(cluster: Cluster, broken: bool) -> Change:
    cluster.budget(cluster.deployment("web", 3, "subject", **prefers("pool", "old")), blocking=broken)
    return drain_old_pool(cluster)


def drain_onto_added_node(cluster: Cluster, broken: bool) -> Change:
    cluster.deployment("web", 2, "subject", **(requires if broken else prefers)(HOST, cluster.target().name))
    cluster.fill(free=cluster.dice.randint(1, 3))
    return cluster.of_node("drain", added=(cluster.target().successor(),))


def drain_with_anti_affinity(cluster: Cluster, broken: bool) -> Change:
    cluster.deployment("web", len(cluster.nodes("new")) + broken, "subject", **apart("web"))
    return drain_old_pool(cluster)


def drain_zone_of_volume(cluster: Cluster, broken: bool) -> Change:
    if broken:
        cluster.leave_only_old_nodes_in_zone()
    cluster.stateful_set("ledger", "subject", **prefers(HOST, cluster.target().name))
    return drain_old_pool(cluster)


def drain_tolerating_pod(cluster: Cluster, broken: bool) -> Change:
    """A pod that tolerates everything returns to its cordoned node, and is lost when that is switched off."""
    placement = requires(HOST, cluster.target().name) if broken else requires("pool", "new")
    cluster.deployment("web", 2, "subject", tolerations=EVERYTHING, **placement)
    cluster.fill(without=1)
    return cluster.of_node("drain")


def drain_bare_pod(cluster: Cluster, broken: bool) -> Change:
    cluster.bare_pod("notebook", **prefers(HOST, cluster.nodes("old" if broken else "new", cluster.zone)[0].name))
    cluster.fill(without=1)
    return cluster.of_node("drain")


def applying(*manifests: dict) -> Change:
    return Change("apply", manifests=manifests)


def scaled(workload: dict, more: int) -> dict:
    changed = copy.deepcopy(workload)
    changed["spec"]["replicas"] += more
    return changed


def with_container(workload: dict, **fields: object) -> dict:
    changed = copy.deepcopy(workload)
    container(changed).update(fields)
    return changed


def apply_more_replicas(cluster: Cluster, broken: bool) -> Change:
    web = cluster.deployment("web", 3, cluster.dice.choice(["filler", "subject"]))
    more = cluster.dice.randint(4, 10)
    cluster.fill(free=more + cluster.margin(broken))
    return applying(scaled(web, more))


def apply_larger_requests(cluster: Cluster, broken: bool) -> Change:
    replicas = cluster.dice.randint(4, 6)
    web = cluster.deployment("web", replicas, "subject")
    cluster.fill(free=replicas + cluster.margin(broken))
    return applying(with_container(web, resources={"requests": {"cpu": "2"}}))


def apply_image_in_full_cluster(cluster: Cluster, broken: bool) -> Change:
    web = cluster.deployment("web", cluster.dice.randint(3, 5), "filler")
    web["spec"]["strategy"] = rolling(surge=1, unavailable=0 if broken else 1)
    cluster.fill(free=0)
    return applying(with_container(web, image="pause:2"))


def apply_without_toleration(cluster: Cluster, broken: bool) -> Change:
    web = copy.deepcopy(cluster.batch_deployment("web", 3))
    del pod_spec(web)["tolerations"]
    if not broken:
        del pod_spec(web)["nodeSelector"]
    cluster.fill(free=cluster.dice.randint(4, 8))
    return applying(web)


def apply_without_replicas(cluster: Cluster, broken: bool) -> Change:
    """The Deployment falls back to one replica, which makes room for those of another."""
    worker = copy.deepcopy(cluster.deployment("worker", 7, "plain"))
    del worker["spec"]["replicas"]
    web = cluster.deployment("web", 2, "plain")
    cluster.fill(free=2)
    return applying(worker, scaled(web, 2 + 6 - cluster.margin(broken)))


def apply_surge_under_quota(cluster: Cluster, broken: bool) -> Change:
    cart = cluster.deployment_with_quota(cluster.dice.randint(3, 4), spare=0 if broken else cluster.dice.randint(1, 2))
    cart["spec"]["strategy"] = rolling(surge=1, unavailable=0)
    cluster.fill()
    return applying(with_container(cart, image="pause:2"))


def apply_preempting_job(cluster: Cluster, broken: bool) -> Change:
    """The Job needs more than the free slots of its zone, so its victims have to move to the others."""
    pods = cluster.dice.randint(6, 8)
    cluster.fill(free=pods + cluster.margin(broken))
    pod = template("urgent", "urgent", restartPolicy="Never", **requires(ZONE, cluster.zone))
    return applying(manifest("batch/v1", "Job", "urgent", spec={"parallelism": pods, "template": pod}))


def upgrade(cluster: Cluster, surge: int, max_unavailable: int, free: int | None = None) -> Change:
    cluster.fill(without=max_unavailable, free=free)
    return cluster.of_pool("upgrade", surge=surge, max_unavailable=max_unavailable)


def upgrade_full_cluster(cluster: Cluster, broken: bool) -> Change:
    return upgrade(cluster, 0, 1, free=2 - cluster.slots) if broken else upgrade(cluster, 1, 0, free=2)


def upgrade_capacity(cluster: Cluster, broken: bool) -> Change:
    return upgrade(cluster, 1, 1, cluster.margin(broken))


def upgrade_with_budget(cluster: Cluster, broken: bool) -> Change:
    cluster.budget(cluster.deployment("web", 2, "subject", **prefers(HOST, cluster.target().name)), blocking=broken)
    return upgrade(cluster, *cluster.dice.choice([(2, 0), (1, 1)]))


def upgrade_only_node_of_volume(cluster: Cluster, broken: bool) -> Change:
    """The first wave has the nodes of zones a and b, and only the first gets its replacement in advance."""
    cluster.zone = "b" if broken else "a"
    cluster.sizes |= {("old", zone): 1 for zone in ZONES}
    cluster.leave_only_old_nodes_in_zone()
    cluster.stateful_set("ledger", "subject", **prefers(ZONE, cluster.zone))
    return upgrade(cluster, 1, 1)


def upgrade_with_anti_affinity(cluster: Cluster, broken: bool) -> Change:
    cluster.deployment("web", cluster.untainted(), "subject", **apart("web"))
    return upgrade(cluster, 1, 1) if broken else upgrade(cluster, 2, 0)


def upgrade_bare_pod(cluster: Cluster, broken: bool) -> Change:
    cluster.bare_pod("notebook", **prefers("pool", "old" if broken else "new"))
    cluster.deployment("web", 3, "subject", nodeSelector={"pool": "old"})
    return upgrade(cluster, 2, 1)


def upgrade_domain_of_spread(cluster: Cluster, broken: bool) -> Change:
    cluster.leave_only_old_nodes_in_zone()
    cluster.deployment("web", 3, "subject", **spread("web", "Ignore" if broken else "Honor"))
    return upgrade(cluster, 0, 2)


THEMES: dict[str, list[Callable[[Cluster, bool], Change]]] = {
    "lose": [lose_capacity_of_zone, lose_capacity_beside_tainted_pool, lose_domain_of_spread, lose_pod_of_stateful_set,
             lose_tolerating_pod, lose_most_of_zone, remove_node_with_volume],
    "drain": [drain_capacity, drain_with_budget, drain_onto_added_node, drain_with_anti_affinity, drain_zone_of_volume,
              drain_tolerating_pod, drain_bare_pod],
    "apply": [apply_more_replicas, apply_larger_requests, apply_image_in_full_cluster, apply_without_toleration,
              apply_without_replicas, apply_surge_under_quota, apply_preempting_job],
    "upgrade": [upgrade_full_cluster, upgrade_capacity, upgrade_with_budget, upgrade_only_node_of_volume,
                upgrade_with_anti_affinity, upgrade_bare_pod, upgrade_domain_of_spread],
}


@dataclasses.dataclass(frozen=True)
class Case:
    kind: str
    theme: str
    intended: str
    cluster: Cluster
    change: Change


def generate(seed: int) -> Case:
    """Any 56 consecutive seeds have both variants of every theme."""
    turn, kind_index = divmod(seed, len(THEMES))
    kind, broken = list(THEMES)[kind_index], turn % 2 == 1
    theme = THEMES[kind][turn // 2 % len(THEMES[kind])]
    cluster = Cluster(random.Random(seed), kind)
    return Case(kind, theme.__name__.replace("_", " "), "problems" if broken else "safe", cluster, theme(cluster, broken))

"""Runs upstream's control plane with Myriad's simulated kubelets, and waits for it to settle."""
import contextlib
import gzip
import http.client
import itertools
import json
import os
import signal
import socket
import ssl
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from .programs import PEERS, ROOT, START, RunFailed, interrupted
from .state import PROBE, State, app, condition, is_ready, name, unfinished

LIMIT_SECONDS = 300
# A round takes more than a second, which is the scheduler's longest backoff here.
QUIET_ROUNDS = 3
# Upstream's delays are shortened, not skipped. A node has to miss ten renewals of its Lease to become unreachable.
# A much higher eviction rate would taint the nodes of a zone before the controller has counted them and suspends evictions.
ENVIRONMENT = {
    "ETCD_FLAGS": "--unsafe-no-fsync",
    "APISERVER_FLAGS": "--default-unreachable-toleration-seconds=4",
    "KCM_FLAGS": "--leader-elect=false --secure-port=0 --kube-api-qps=500 --kube-api-burst=500 --node-monitor-period=1s"
                 " --node-monitor-grace-period=20s --node-startup-grace-period=5m --node-eviction-rate=0.2"
                 " --resource-quota-sync-period=3s",
    "SCHEDULER_FLAGS": "--config=scheduler.json --secure-port=0",
    "GOGC": "400",
}
KUBELET_FLAGS = ["--nodes=0", "--secure-port=0", "--management-port=0", "--node-lease-duration-seconds=8"]
SCHEDULER = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
             "clientConnection": {"kubeconfig": "kubeconfig", "qps": 500, "burst": 500}, "leaderElection": {"leaderElect": False},
             "podInitialBackoffSeconds": 1, "podMaxBackoffSeconds": 1}
DUMPED = {resource: prefix for prefix, resources in {
    "/api/v1": "nodes namespaces pods services persistentvolumes persistentvolumeclaims resourcequotas limitranges serviceaccounts",
    "/apis/apps/v1": "deployments replicasets statefulsets daemonsets controllerrevisions",
    "/apis/batch/v1": "jobs",
    "/apis/policy/v1": "poddisruptionbudgets",
    "/apis/storage.k8s.io/v1": "storageclasses csinodes",
    "/apis/scheduling.k8s.io/v1": "priorityclasses",
    "/apis/autoscaling/v2": "horizontalpodautoscalers",
    "/apis/admissionregistration.k8s.io/v1": "mutatingwebhookconfigurations validatingwebhookconfigurations",
}.items() for resource in resources.split()}

# Below the ephemeral range. The pid keeps concurrent runs of the script apart.
port_blocks = itertools.count(os.getpid() * 97)


def pause(seconds: float) -> None:
    if interrupted.wait(seconds):
        raise RunFailed("interrupted")


def attempts(failure: Callable[[], str], interval: float = 1) -> Iterator[None]:
    """Paces a loop, and fails if it has not ended in time."""
    deadline = time.monotonic() + LIMIT_SECONDS
    while time.monotonic() < deadline:
        yield
        pause(interval)
    raise RunFailed(f"after {LIMIT_SECONDS} seconds, {failure()}")


def free_ports() -> int:
    """Returns the first of the three ports that start.sh needs."""
    while True:
        first = 20000 + 3 * (next(port_blocks) % 4000)
        with contextlib.suppress(OSError), contextlib.ExitStack() as listeners:
            for port in range(first, first + 3):
                listeners.enter_context(socket.create_server(("127.0.0.1", port)))
            return first


def kubelet_command() -> list[str]:
    build = Path((ROOT / "target/myriad/build").read_text().strip())
    jdk = subprocess.check_output(["sh", "-c", '. .mvn/find-jdk && find_jdk && printf %s "$jdk"'], cwd=ROOT, text=True)
    cache = [f"-XX:AOTCache={build}/services.aot"] if (build / "services.aot").exists() else []
    return [f"{jdk}/bin/java", "-cp", f"{build}/services.jar", f"@{build}/services.jvmargs", *cache, "-XX:TieredStopAtLevel=1",
            "io.myriad.hollow.HollowNodeApplication", "--kubeconfig=kubeconfig", *KUBELET_FLAGS]


def manifest(version: str, kind: str, name: str, metadata: dict | None = None, **fields: object) -> dict:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}


def selector(name: str) -> dict:
    return {"matchLabels": {"app": name}}


def as_list(items: list[dict] | tuple[dict, ...]) -> str:
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items}, indent=1) + "\n"


def path_of(resource: str, item: dict) -> str:
    namespace = item["metadata"].get("namespace")
    return f"{DUMPED[resource]}{f'/namespaces/{namespace}' if namespace else ''}/{resource}/{name(item)}"


class ControlPlane:
    environment = ENVIRONMENT

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.port = free_ports()
        self.children: list[subprocess.Popen] = []
        self.connection: http.client.HTTPSConnection | None = None
        self.off: set[str] = set()
        self.ready_since: dict[str, str] = {}
        self.probes = itertools.count()

    def start(self) -> None:
        (self.directory / "scheduler.json").write_text(json.dumps(SCHEDULER))
        self.run([START, self.directory, "kube-controller-manager", "kube-scheduler"],
                 env=os.environ | self.environment | {"PORT": str(self.port)})
        self.start_kubelets()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(self.directory / "ca.crt")
        context.load_cert_chain(self.directory / "admin.crt", self.directory / "admin.key")
        self.connection = http.client.HTTPSConnection("127.0.0.1", self.port, context=context, timeout=LIMIT_SECONDS)

    def start_kubelets(self) -> None:
        self.spawn("kubelets", kubelet_command())

    def stop(self) -> None:
        for child in self.children:
            child.kill()
            child.wait()
        for file in self.directory.glob("*.pid"):
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(file.read_text()), signal.SIGKILL)
        if self.connection:
            self.connection.close()

    def run(self, command: list, **options: object) -> None:
        result = subprocess.run(command, cwd=self.directory, text=True, capture_output=True, timeout=LIMIT_SECONDS, check=False, **options)
        if result.returncode != 0:
            raise RunFailed(f"{Path(command[0]).name}: {result.stderr.strip()}")

    def spawn(self, log: str, command: list) -> subprocess.Popen:
        with (self.directory / f"{log}.log").open("w") as output:
            self.children.append(subprocess.Popen(command, cwd=self.directory, stdout=output, stderr=subprocess.STDOUT))
        return self.children[-1]

    def kubectl(self, *arguments: str) -> list:
        return [PEERS / "kubectl", "--kubeconfig=kubeconfig", "--cache-dir=cache", *arguments]

    def apply(self, items: list[dict] | tuple[dict, ...]) -> None:
        self.run(self.kubectl("apply", "-f", "-"), input=as_list(items))

    def request(self, method: str, path: str, body: dict | None = None, accepted: tuple[int, ...] = ()) -> dict:
        """Returns the response, which is a Status after one of the `accepted` error codes."""
        media_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        self.connection.request(method, path, body and json.dumps(body), {"Content-Type": media_type})
        response = self.connection.getresponse()
        text = response.read().decode()
        if response.status >= 300 and response.status not in accepted:
            raise RunFailed(f"{method} {path}: {response.status} {text}")
        return json.loads(text)

    def items(self, resource: str, query: str = "") -> list[dict]:
        """Lists the objects as kubectl prints them."""
        answer = self.request("GET", f"{DUMPED[resource]}/{resource}{query}")
        for item in answer["items"]:
            item["metadata"].pop("managedFields", None)
        return [{"apiVersion": answer["apiVersion"], "kind": answer["kind"].removesuffix("List"), **item} for item in answer["items"]]

    def annotate(self, resource: str, item: dict, key: str, value: str) -> None:
        self.request("PATCH", path_of(resource, item), {"metadata": {"annotations": {key: value}}})

    def state(self) -> State:
        state = State(self.items, self.off)
        for node in state["nodes"]:
            since = condition(node, "Ready")["lastTransitionTime"] if is_ready(node) else None
            if name(node) not in self.off and self.ready_since.get(name(node), since) != since:
                raise RunFailed(f"node {name(node)} became NotReady unexpectedly")
            if since:
                self.ready_since[name(node)] = since
        return state

    def require_no_flapping(self) -> None:
        """Finds outages that began and ended between two polls."""
        for event in self.request("GET", "/api/v1/events?fieldSelector=reason=NodeNotReady,involvedObject.kind=Node")["items"]:
            if event["involvedObject"]["name"] not in self.off:
                raise RunFailed(f"node {event['involvedObject']['name']} was NotReady unexpectedly")

    def why_unsettled(self) -> str:
        return unfinished(self.state()) or "pods still change"

    def catch_up(self) -> None:
        """Waits until no component is known to have work left."""
        for _ in attempts(self.why_unsettled):
            if not unfinished(self.state()):
                return

    def settle(self, until: Callable[[], bool] = lambda: False) -> State:
        """Waits until no work is left, and no pod has changed while controllers and scheduler answered several probes."""
        rounds, fingerprint = 0, None
        for _ in attempts(self.why_unsettled):
            state = self.state()
            work = unfinished(state)
            previous, fingerprint = fingerprint, None if work else state.fingerprint()
            rounds = rounds + 1 if not work and fingerprint == previous else 0
            if rounds == QUIET_ROUNDS or until():
                return state
            if not work:
                self.retry_failed_creations(state)
                self.probe()

    def retry_failed_creations(self, state: State) -> None:
        """Ends the backoff of ReplicaSets, which grows to minutes and is not reset when a quota has room again."""
        for replica_set in state["replicasets"]:
            if condition(replica_set, "ReplicaFailure"):
                self.annotate("replicasets", replica_set, "example.com/retry", str(time.monotonic()))

    def probe(self) -> None:
        """Sends a Deployment through the queues of the controllers and the scheduler. Its pod fits nowhere, so it disturbs nothing."""
        labels = {"app": PROBE, "round": str(next(self.probes))}
        pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "app", "image": "pause"}], "nodeSelector": {"pool": "none"}}}
        deployment = manifest("apps/v1", "Deployment", f"{PROBE}-{labels['round']}", {"namespace": "kube-system", "labels": labels},
                              spec={"selector": selector(PROBE), "template": pod})
        self.request("POST", "/apis/apps/v1/namespaces/kube-system/deployments", deployment)
        for _ in attempts(lambda: "the scheduler has not seen the probe", interval=0.2):
            if any(condition(one, "PodScheduled") for one in self.items("pods", f"?labelSelector=round={labels['round']}")):
                break
        self.request("DELETE", path_of("deployments", deployment))

    def dump(self, directory: Path) -> None:
        directory.mkdir(parents=True)
        for resource in DUMPED:
            items = [item for item in self.items(resource) if app(item) != PROBE]
            (directory / f"{resource}.json.gz").write_bytes(gzip.compress(as_list(items).encode(), mtime=0))

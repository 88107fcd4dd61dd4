"""The control planes that the load test can run against: Myriad's separate services, and the real programs with KWOK."""
import contextlib
import json
import os
import re
import shutil
import time
from pathlib import Path

import prometheus
from framework.programs import MYRIAD, PEERS, command, kubectl

# A realistic pod has fourteen Events. Those of an hour would exceed their share of the memory of Myriad's API server.
EVENT_TTL = "10m"
CLIENT_NICENESS = 10
# Linux lets an unprivileged process change the priority of autogroups ten times per second.
AUTOGROUP_INTERVAL_SECONDS = 0.2


def renice(process: Path) -> None:
    """Lowers the priority of a client of the API server, given its directory in /proc."""
    for thread in (process / "task").iterdir():
        with contextlib.suppress(ProcessLookupError):
            os.setpriority(os.PRIO_PROCESS, int(thread.name), CLIENT_NICENESS)


class Myriad:
    """Separate services, with nodes in Kubemark mode."""

    programs: tuple[str | Path, ...] = ()

    def __init__(self, out: Path) -> None:
        self.out = out
        self.directory = out / "home/clusters/myriad"

    @staticmethod
    def prepare() -> None:
        """Builds a checkout, which needs the network."""
        command(MYRIAD, "build")

    def start(self, nodes: int) -> list[prometheus.Target]:
        def tls(authority: str, client: str) -> dict[str, str]:
            pki = self.directory / "pki"
            return {"ca_file": f"{pki}/{authority}.crt", "cert_file": f"{pki}/{client}.crt", "key_file": f"{pki}/{client}.key"}

        os.environ["MYRIAD_HOME"] = str(self.out / "home")
        command(MYRIAD, "create", "cluster", f"--nodes={nodes}", "--separate", "--node-flag=--kubemark", "--wait=10m",
                f"--apiserver-flag=--event-ttl={EVENT_TTL}")
        for client in ("controller", "scheduler", "hollow-nodes"):
            renice(Path("/proc", (self.directory / f"run/{client}.pid").read_text().split()[0]))
        ports = {service["name"]: service["ports"] for service in self.status()["services"]}
        return [prometheus.Target("store", ports["store"]["client"], tls("etcd/ca", "apiserver-etcd-client")),
                *(prometheus.Target(job, ports[job]["secure"], tls("ca", "monitoring")) for job in ("apiserver", "controller", "scheduler"))]

    @staticmethod
    def status() -> dict:
        return json.loads(command(MYRIAD, "status", "--output=json"))

    def exits(self) -> list[dict]:
        return self.status()["deaths"]

    def delete(self) -> None:
        shutil.copytree(self.directory / "logs", self.out / "logs")
        command(MYRIAD, "delete", "cluster")


class Kwok:
    """The real etcd, API server, controller manager and scheduler, as kwokctl starts them without rate limits."""

    BINARIES = {"etcd": "etcd", "kube-apiserver": "kube-apiserver", "kube-controller-manager": "kube-controller-manager",
                "kube-scheduler": "kube-scheduler", "kwok-controller": "kwok"}
    # The test's network namespace has no other listeners.
    PORTS = {"etcd": 2379, "kube-apiserver": 6443, "kube-controller-manager": 10257, "kube-scheduler": 10259}
    # KWOK's default stages, and those that provision volumes. `pod-complete` is left out, as the test expects the pods of Jobs to keep running.
    STAGES = ("node/fast/node-initialize", "node/heartbeat-with-lease/node-heartbeat-with-lease", "pod/fast/pod-ready", "pod/fast/pod-delete",
              "volume/fast/pvc-provision", "volume/fast/pv-bind", "volume/fast/pvc-delete", "volume/fast/pv-delete")
    programs: tuple[str | Path, ...] = ("go", PEERS / "kwokctl", *(PEERS / name for name in BINARIES.values()))

    def __init__(self, out: Path) -> None:
        self.out = out
        self.directory = out / "home/clusters/kwok"

    @staticmethod
    def stages() -> Path:
        """Returns the directory of stages in the Go module that `kwok` was built from."""
        version = re.findall(r"\tmod\t(\S+)\t(\S+)", command("go", "version", "-m", PEERS / "kwok"))[0]
        return Path(command("go", "env", "GOMODCACHE").strip()) / "@".join(version) / "kustomize/stage"

    @classmethod
    def prepare(cls) -> None:
        if not cls.stages().is_dir():
            raise SystemExit(f"clusterloader: {cls.stages()} was not found; delete {PEERS / 'kwok'} and run `build.sh kwok`")

    def start(self, nodes: int) -> list[prometheus.Target]:
        os.environ["KWOK_WORKDIR"] = str(self.out / "home")
        stages = self.stages()
        pki = self.directory / "pki"
        # The API server's certificate replaces self-signed ones, so that Prometheus can verify it.
        serving = {"tls-cert-file": f"{pki}/admin.crt", "tls-private-key-file": f"{pki}/admin.key"}
        flags = {"kube-apiserver": {"advertise-address": prometheus.ADDRESS, "service-cluster-ip-range": "10.96.0.0/12", "event-ttl": EVENT_TTL},
                 "kube-controller-manager": serving, "kube-scheduler": serving}
        config = self.out / "kwokctl.json"
        config.write_text(json.dumps({
            "apiVersion": "config.kwok.x-k8s.io/v1alpha1", "kind": "KwokctlConfiguration",
            "options": {"bindAddress": "127.0.0.1", "kubectlBinary": str(PEERS / "kubectl")},
            "componentsPatches": [{"name": name, "extraArgs": [{"key": key, "value": value} for key, value in own.items()]}
                                  for name, own in flags.items()]}))
        command(PEERS / "kwokctl", "create", "cluster", "--runtime=binary", "--disable-qps-limits", "--wait=5m",
                f"--kubeconfig={os.environ['KUBECONFIG']}", f"--config={config}", *(f"--config={stages / name}.yaml" for name in self.STAGES),
                *(f"--{component}-binary={PEERS / name}" for component, name in self.BINARIES.items()),
                *(f"--{component}-port={port}" for component, port in self.PORTS.items()))
        kubectl("create", f"--filename={stages}/volume/fast/storage-class.yaml")
        command(PEERS / "kwokctl", "scale", "node", f"--replicas={nodes}")
        kubectl("wait", "nodes", "--all", "--for=condition=Ready", "--timeout=10m")
        for client in ("kube-controller-manager", "kube-scheduler", "kwok-controller"):
            self.lower_priority(client)
        tls = {"ca_file": f"{pki}/ca.crt", "cert_file": f"{pki}/admin.crt", "key_file": f"{pki}/admin.key"}
        return [prometheus.Target(job.removeprefix("kube-"), port, {} if job == "etcd" else tls) for job, port in self.PORTS.items()]

    def process(self, name: str) -> Path:
        return Path("/proc", (self.directory / f"pids/{name}.pid").read_text().strip())

    def lower_priority(self, name: str) -> None:
        """Also lowers that of the autogroup, since kwokctl starts each program in a session of its own."""
        renice(self.process(name))
        autogroup = self.process(name) / "autogroup"
        if autogroup.exists():
            time.sleep(AUTOGROUP_INTERVAL_SECONDS)
            autogroup.write_text(str(CLIENT_NICENESS))

    def exits(self) -> list[dict]:
        """Returns the programs that no longer run; kwokctl does not restart them."""
        return [{"name": name} for name in self.BINARIES if not self.process(name).exists()]

    def delete(self) -> None:
        shutil.copytree(self.directory / "logs", self.out / "logs")
        command(PEERS / "kwokctl", "delete", "cluster", f"--kubeconfig={os.environ['KUBECONFIG']}")


BY_NAME: dict[str, type[Myriad | Kwok]] = {"myriad": Myriad, "kwok": Kwok}

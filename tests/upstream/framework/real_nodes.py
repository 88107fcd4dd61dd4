"""A cluster of Myriad, and machines within this one that join it with `kubeadm join` and run containers.

Runs as root. Needs kubeadm, kubelet and kubectl of build.sh, what `host.sh build` builds, and the packages that host.sh names.
MYRIAD is the command to test (the script `myriad` of this checkout).

A machine is one of its own as far as kubeadm can tell: it has its own network, processes, host name, /etc/kubernetes and
/var/lib/kubelet, and all of it ends with its first process. It has no systemd. A script takes the place of `systemctl` and starts the
kubelet with the flags of kubeadm's unit file. No machine has a route that leads out of this one.
"""
import contextlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from types import TracebackType
from typing import Self

from .programs import MYRIAD, PEERS, ROOT

HERE = Path(__file__).resolve().parent
HOST = Path(os.environ.get("HOST_HOME", Path.home() / ".cache/myriad-host"))
PROJECT = "myriad-join"
COMPOSE = ["docker", "compose", "--file", str(ROOT / "docker-compose.yml"), "--project-name", PROJECT]
CHART_PODS = "10.77.0.0/16"
CHART_NODE = "10.77.0.1"
BRIDGE = "myriad-join"
SERVER = "10.79.0.1"
VERSION = "v1.37.2"
SERVICES = "10.96.0.0/12"
PODS = "10.244.0.0/16"
SOCKET = "unix:///run/myriad-host/containerd.sock"
OWN_DIRECTORIES = ["/etc/kubernetes", "/opt/cni/bin", "/var/lib/cni", "/var/lib/etcd", "/var/log", "/run"]
KUBELET = "/var/lib/kubelet"
# Directories on a machine's disk, and where the machine has them. Its containerd looks for networks in the last one.
ON_DISK = {"data": str(HOST / "data"), "kubelet": KUBELET, "data/cni": "/etc/cni/net.d"}
# A machine's disk has images, containers and what kubelets keep. It takes only as much of this machine's as is in use.
DISK = "8G"
CLOCK = "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"
CONTROL_GROUPS = Path("/sys/fs/cgroup")

SYSTEMCTL = """#!/bin/sh
# Starts the kubelet as kubeadm's unit file does, again whenever it ends.
case "$1 $2" in
  "start kubelet" | "restart kubelet")
    "$0" stop kubelet
    . /var/lib/kubelet/kubeadm-flags.env
    setsid sh -c "while :; do
      kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \\
        --config=/var/lib/kubelet/config.yaml $KUBELET_KUBEADM_ARGS --node-ip=$(hostname -I | cut -d ' ' -f 1)
      sleep 1
    done" > /var/log/kubelet.log 2>&1 < /dev/null &
    echo $! > /run/kubelet.pid ;;
  "stop kubelet")
    [ ! -f /run/kubelet.pid ] || kill -- -"$(cat /run/kubelet.pid)"
    rm -f /run/kubelet.pid ;;
  "is-active kubelet") echo active ;;
  "is-active "*) echo inactive ;;
esac
"""

# How long pods stay on a node that is lost.
TOLERATION_SECONDS = 5
LEAVES_SOON = [{"key": f"node.kubernetes.io/{key}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": TOLERATION_SECONDS}
               for key in ("not-ready", "unreachable")]

# Keeps a DaemonSet that tolerates every taint off simulated nodes.
REAL = {"spec": {"template": {"spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
    "nodeSelectorTerms": [{"matchExpressions": [{"key": "myriad.io/simulated", "operator": "DoesNotExist"}]}]}}}}}}}


def run(*command: str, input: str | None = None, fails: bool = False) -> str:
    """Runs a command and returns what it prints; ends the program if it does not end as expected."""
    result = subprocess.run(command, input=input, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if (result.returncode != 0) != fails:
        sys.exit(f"{' '.join(command)}: exit code {result.returncode}\n{result.stdout}")
    return result.stdout


def until(what: str, seconds: int, probe: Callable[[], bool]) -> None:
    """Waits until something is so, and says how long it took."""
    begin = time.monotonic()
    while not probe():
        if time.monotonic() - begin > seconds:
            sys.exit(f"not after {seconds} s: {what}")
        time.sleep(0.5)
    print(f"{what} ({time.monotonic() - begin:.0f} s)", flush=True)


def kubectl(*arguments: str, input: str | None = None, fails: bool = False) -> str:
    return run("kubectl", *arguments, input=input, fails=fails)


def shows(text: str, *arguments: str) -> Callable[[], bool]:
    """Whether kubectl prints a text."""
    return lambda: text in subprocess.run(["kubectl", *arguments], capture_output=True, text=True, check=False).stdout


def remove(group: Path) -> None:
    """Removes a control group unless a process is in it."""
    with contextlib.suppress(OSError):
        group.rmdir()


class Machine:
    """A machine within this one."""

    def __init__(self, work: Path, name: str, address: str) -> None:
        self.name = name
        self.address = address
        self.work = work / name
        self.disk = self.work / "disk"
        self.disk.mkdir(parents=True)
        run("truncate", "--size", DISK, f"{self.disk}.ext4")
        run("mkfs.ext4", "-q", "-m", "0", f"{self.disk}.ext4")
        run("mount", "-o", "loop", f"{self.disk}.ext4", str(self.disk))
        for directory in ON_DISK:
            (self.disk / directory).mkdir()
        run("ip", "netns", "add", name)
        run("ip", "link", "add", name, "master", BRIDGE, "type", "veth", "peer", "name", "eth0", "netns", name)
        run("ip", "link", "set", name, "up")
        # Without a default route, services need one of their own: addresses are translated only after a route is found.
        for command in (f"address add {address}/24 dev eth0", "link set eth0 up", "link set lo up", f"route add {SERVICES} dev eth0"):
            run("ip", "-netns", name, *command.split())
        # What its own directories are mounted on.
        self.made: list[Path] = []
        for place in map(Path, [*OWN_DIRECTORIES, *ON_DISK.values()]):
            for directory in [*reversed(place.parents), place]:
                if not directory.exists():
                    directory.mkdir()
                    self.made.append(directory)
        mounts = "".join(f"mount -t tmpfs tmpfs {directory} && " for directory in OWN_DIRECTORIES)
        mounts += "".join(f"mount --bind {self.disk}/{directory} {place} && " for directory, place in ON_DISK.items())
        self.first = subprocess.Popen(
            ["nsenter", f"--net=/run/netns/{name}", "unshare", "--mount", "--uts", "--pid", "--fork", "--mount-proc", "--kill-child",
             "sh", "-c", f"hostname {name} && {mounts} mount --make-rshared / && mkdir /etc/kubernetes/manifests && "
             f"touch {self.work}/up && exec sleep infinity"])
        until(f"machine {name} is there", 10, (self.work / "up").exists)
        self.pid = Path(f"/proc/{self.first.pid}/task/{self.first.pid}/children").read_text().strip()
        # Kubelets end pods that they don't know, so each has its own control groups.
        for hierarchy in [CONTROL_GROUPS, *CONTROL_GROUPS.iterdir()]:
            if (hierarchy / "cgroup.procs").exists():
                (hierarchy / name).mkdir(exist_ok=True)

    def run(self, *command: str, fails: bool = False) -> str:
        return run("nsenter", "--target", self.pid, "--mount", "--uts", "--pid", "--net", *command, fails=fails)

    def host(self, command: str, pods: str = "") -> str:
        """Runs a command of host.sh."""
        return self.run("env", f"PODS={pods}", "bash", str(HERE / "host.sh"), command)

    def kubeadm(self, *arguments: str) -> None:
        """Makes it a node with `kubeadm join` or `kubeadm init`, as an administrator would do it."""
        # What this machine may lack and a node of a cluster has: version 2 of control groups, no swap, half of the disk free.
        kubelet = {"failCgroupV1": False, "failSwapOn": False, "imageGCHighThresholdPercent": 100, "cgroupRoot": f"/{self.name}",
                   "serverTLSBootstrap": True,
                   # CoreDNS asks this server what it does not know, and nobody answers.
                   "resolvConf": str(self.work / "resolv.conf"),
                   # How long the disk must have had space before the node gets pods again.
                   "evictionPressureTransitionPeriod": "10s",
                   "evictionHard": {"memory.available": "100Mi", "nodefs.available": "1%", "imagefs.available": "1%"},
                   # More than the images that no container runs.
                   "evictionMinimumReclaim": {"nodefs.available": "1Gi", "imagefs.available": "1Gi"}}
        (self.work / "resolv.conf").write_text(f"nameserver {SERVER}\n")
        (self.work / "patches").mkdir(exist_ok=True)
        (self.work / "patches/kubeletconfiguration+merge.json").write_text(json.dumps(kubelet))
        # Version 1 of control groups, swap, and a kernel configuration that cannot be read are not the cluster's concern.
        print(self.run("kubeadm", *arguments, "--cri-socket", SOCKET, "--patches", str(self.work / "patches"), "--ignore-preflight-errors=all"), flush=True)

    def serve(self) -> None:
        """Waits for the node, whose pods have a network now, and approves its serving certificate."""
        until(f"{self.name} is ready", 90, shows("True", "get", "node", self.name, "-o", 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'))
        serving = ["get", "csr", "--field-selector", "spec.signerName=kubernetes.io/kubelet-serving", "-o",
                   f'jsonpath={{.items[?(@.spec.username=="system:node:{self.name}")].metadata.name}}']
        until("its kubelet asks for a serving certificate", 30, lambda: kubectl(*serving) != "")
        kubectl("certificate", "approve", *kubectl(*serving).split())

    def pods(self) -> str:
        """The addresses for its pods."""
        return kubectl("get", "node", self.name, "--ignore-not-found", "-o", "jsonpath={.spec.podCIDR}")

    def end(self) -> None:
        self.first.kill()
        self.first.wait()
        run("umount", str(self.disk))
        run("ip", "netns", "delete", self.name)
        for directory in reversed(self.made):
            directory.rmdir()
        # Groups are busy until the last of their processes is gone.
        until(f"{self.name} is gone", 20, lambda: not [
            remove(group) for group in sorted([*CONTROL_GROUPS.glob(f"{self.name}/**/"), *CONTROL_GROUPS.glob(f"*/{self.name}/**/")], reverse=True)])


class Cluster:
    """A cluster of Myriad, and machines that can join it. KUBECONFIG is its administrator's."""

    def __init__(self, machines: int, *flags: str, kubelet: str = "", clock: str = "", network: str = "") -> None:
        """Creates it. The kubelet is of another version if one is given; with_clock() says what the clock is. The network is Flannel's if it is named."""
        self.network = network
        self.work = Path(tempfile.mkdtemp(prefix="myriad-join-"))
        self.machines: list[Machine] = []
        (self.work / "bin").mkdir()
        stand_in = self.work / "bin/systemctl"
        stand_in.write_text(SYSTEMCTL)
        stand_in.chmod(0o755)
        if kubelet:
            (self.work / "bin/kubelet").symlink_to(PEERS / f"kubelet@{kubelet}")
        os.environ.update(PATH=f"{self.work}/bin:{PEERS}:{HOST}/bin:/usr/sbin:{os.environ['PATH']}", KUBECONFIG=str(self.work / "kubeconfig"),
                          MYRIAD_HOME=str(self.work / "myriad"))
        run("ip", "link", "add", BRIDGE, "type", "bridge")
        try:
            run("ip", "address", "add", f"{SERVER}/24", "dev", BRIDGE)
            run("ip", "link", "set", BRIDGE, "up")
            for number in range(1, machines + 1):
                self.machines.append(Machine(self.work, f"real-{number}", f"10.79.0.{number + 1}"))
                self.machines[-1].host("containerd")
            self.newcomers = list(self.machines)
            self.create(flags, clock)
        except BaseException:
            self.end()
            raise

    def create(self, flags: tuple[str, ...], clock: str) -> None:
        self.with_clock(clock, "create", "cluster", "--listen", SERVER, *flags)
        print(f"a cluster listens on {SERVER}", flush=True)

    def delete(self) -> None:
        run(MYRIAD, "delete", "cluster", "--all")

    def with_clock(self, offset: str, *command: str) -> None:
        """Starts the cluster's services with a clock that differs from the nodes', such as by -1h.

        Programs in Go don't ask the C library for the time, so kubelets always have this machine's.
        """
        # With the library's usual settings, threads of a JVM don't wait as long as they should.
        wrong = [f"LD_PRELOAD={CLOCK}", f"FAKETIME={offset}", "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0",
                 "NO_FAKE_STAT=1"] if offset else []
        run("env", *wrong, MYRIAD, *command)

    def restart(self) -> None:
        """Ends all of its services at once, and starts them again."""
        run(MYRIAD, "stop")
        run(MYRIAD, "start")

    def tokens(self, *arguments: str) -> str:
        """Runs one of the commands for tokens."""
        return run(MYRIAD, "token", *arguments)

    def token(self) -> list[str]:
        """The command with which a node joins."""
        return self.tokens("create", "--print-join-command").splitlines()[-1].split()

    def join(self) -> None:
        """All machines join, and get a network for their pods, kube-proxy and CoreDNS as docs/real-nodes.md says."""
        command = self.token()
        for machine in self.newcomers:
            machine.kubeadm(*command[1:])
        for machine in self.machines:
            until(f"{machine.name} has addresses for its pods", 30, lambda: machine.pods() != "")
        run("kubeadm", "init", "phase", "addon", "all", "--kubeconfig", os.environ["KUBECONFIG"], "--kubernetes-version", VERSION,
            "--control-plane-endpoint", command[2], "--apiserver-advertise-address", SERVER, "--pod-network-cidr", PODS)
        kubectl("patch", "-n", "kube-system", "daemonset/kube-proxy", "-p", json.dumps(REAL))
        self.connect()
        for machine in self.machines:
            machine.serve()
        until("kube-proxy and CoreDNS run on real nodes", 120, lambda: [
            line.startswith("real-") and line.endswith(" True") for line in kubectl(
                "get", "pods", "-n", "kube-system", "-l", "k8s-app", "-o", 'jsonpath={range .items[*]}{.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}'
            ).splitlines()] == [True] * (len(self.machines) + 2))

    def connect(self) -> None:
        """Gives pods a network, and lets the API server reach them, which calls webhooks but has no part in that network."""
        for machine in self.machines:
            run("ip", "route", "add", machine.pods(), "via", machine.address)
        if self.network == "flannel":
            self.install_flannel()
        else:
            self.connect_by_hand()

    def install_flannel(self) -> None:
        """Installs Flannel with its own manifest."""
        for machine in self.machines:
            machine.host("flannel")
            # It uses the device of the default route. Nobody answers at the other end of this one.
            run("ip", "-netns", machine.name, "route", "add", "default", "dev", "eth0")
        kubectl("apply", "-f", str(HOST / "manifests/flannel.yaml"))
        kubectl("patch", "-n", "kube-flannel", "daemonset/kube-flannel-ds", "-p", json.dumps(REAL))

    def connect_by_hand(self) -> None:
        """Does what a network plugin does."""
        for machine in self.machines:
            machine.host("network", machine.pods())
            for other in self.machines:
                if other is not machine:
                    other.run("ip", "route", "add", machine.pods(), "via", machine.address)
            # The pods' addresses are unknown outside.
            machine.run("iptables", "-t", "nat", "-A", "POSTROUTING", "-s", machine.pods(), "!", "-d", PODS, "-j", "MASQUERADE")

    def install_csi(self) -> None:
        """Installs a CSI driver with a volume of the storage class `disks`: csi-driver.go, and beside it the programs that upstream has for every driver."""
        for machine in self.machines:
            machine.host("csi")
        kubectl("apply", "-f", str(HOST / "manifests/csi.yaml"))
        for program in ("csi-attacher", "csi-resizer"):
            self.run_csi("Deployment", program, program)
        self.run_csi("DaemonSet", "csi-node-driver-registrar", "default", f"--kubelet-registration-path={KUBELET}/plugins/csi-node-driver-registrar/csi.sock")
        kubectl("create", "-f", "-", input=json.dumps({
            "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "disks"}, "provisioner": "disks.example.com",
            "allowVolumeExpansion": True}))
        (self.work / "volumes/disk/data").mkdir(parents=True)
        kubectl("create", "-f", "-", input=json.dumps({
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": {
                "storageClassName": "disks", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"},
                "csi": {"driver": "disks.example.com", "volumeHandle": "disk"}}}))

    def run_csi(self, kind: str, program: str, account: str, *arguments: str) -> None:
        """Runs one of the programs with a driver of its own."""
        places = {"/csi": f"{KUBELET}/plugins/{program}", "/registration": f"{KUBELET}/plugins_registry", f"{KUBELET}/pods": f"{KUBELET}/pods",
                  "/volumes": str(self.work / "volumes")}
        # What the driver mounts is for the kubelet and its pods.
        mounts = [{"name": f"place-{number}", "mountPath": inside, "mountPropagation": "Bidirectional"} for number, inside in enumerate(places)]
        volumes = [{"name": f"place-{number}", "hostPath": {"path": outside, "type": "DirectoryOrCreate"}} for number, outside in enumerate(places.values())]
        container = {"image": "localhost/csi:1", "volumeMounts": mounts, "securityContext": {"privileged": True},
                     "env": [{"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}}]}
        pod = {"serviceAccountName": account, "terminationGracePeriodSeconds": 0, "tolerations": LEAVES_SOON, "volumes": volumes, "containers": [
            container | {"name": "driver", "command": ["/csi-driver", "$(NODE)", "/volumes", "/csi/csi.sock"]},
            container | {"name": "program", "command": [f"/{program}", "--csi-address=/csi/csi.sock", *arguments]}]}
        kubectl("create", "-f", "-", input=json.dumps({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": program}, "spec": {
            "selector": {"matchLabels": {"app": program}}, "template": {"metadata": {"labels": {"app": program}}, "spec": pod}}}))

    def install_metrics_server(self) -> None:
        """Installs metrics-server with its own manifest."""
        for machine in self.machines:
            machine.host("metrics-server")
        kubectl("apply", "-f", str(HOST / "manifests/metrics-server.yaml"))

    def end(self) -> None:
        self.delete()
        for machine in self.machines:
            machine.end()
        run("ip", "link", "delete", BRIDGE)
        shutil.rmtree(self.work)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self.end()


class Composed(Cluster):
    """The same machines, and a cluster of docker-compose.yml. Needs Docker's daemon, and images as docs/compose.md says."""

    def create(self, flags: tuple[str, ...], clock: str) -> None:
        os.environ.update(LISTEN=SERVER, NODES="1")
        self.start()
        Path(os.environ["KUBECONFIG"]).write_text(subprocess.run(
            [*COMPOSE, "run", "--rm", "--no-deps", "--entrypoint", "sed", "certificates", f"s/apiserver-1:6443/{SERVER}:6443/", "/pki/admin.conf"],
            stdout=subprocess.PIPE, text=True, check=True).stdout)
        # What a daemon does that may change the machine's iptables: without it, nodes have to know where containers are.
        containers = run("docker", "network", "inspect", f"{PROJECT}_default", "--format", "{{(index .IPAM.Config 0).Subnet}}").strip()
        for machine in self.machines:
            run("ip", "-netns", machine.name, "route", "add", containers, "via", SERVER)
        kubectl("taint", "nodes", "-l", "myriad.io/simulated", "myriad.io/simulated=true:NoSchedule")

    def start(self) -> None:
        run(*COMPOSE, "up", "--detach", "--wait", "controller-1", "controller-2", "scheduler-1", "scheduler-2", "hollow-nodes")

    def restart(self) -> None:
        run(*COMPOSE, "stop")
        self.start()

    def delete(self) -> None:
        run(*COMPOSE, "down", "--volumes")

    def tokens(self, *arguments: str) -> str:
        return run("kubeadm", "token", *arguments)


class Charted(Cluster):
    """The same machines, and a cluster that the chart makes in the one of host.sh. Needs Docker's daemon with the chart's images, and Helm."""

    def create(self, flags: tuple[str, ...], clock: str) -> None:
        home = self.work / "host"
        home.mkdir()
        (home / "bin").symlink_to(HOST / "bin")
        self.outer = ["--kubeconfig", str(home / "data/kubeconfig")]
        self.control_host("start")
        chart = str(ROOT / "helm/myriad")
        self.control_host("load", *sorted(set(re.findall("image: (\\S+)", run("helm", "template", chart)))))
        for machine in self.machines:
            run("ip", "-netns", machine.name, "route", "add", CHART_PODS, "via", SERVER)
        endpoint = f"{CHART_NODE}:30443"
        run("helm", "install", "myriad", chart, *self.outer, "--wait", "--timeout", "20m", "--set", ",".join([
            "apiserver.service.type=NodePort", "apiserver.service.nodePort=30443", f"apiserver.endpoint={endpoint}",
            "store.replicas=1", "controller.replicas=1", "scheduler.replicas=1", "hollowNodes.nodes=1", "hollowNodes.extraFlags={--taint}"]))
        administrator = kubectl("get", "secret", "myriad-pki", *self.outer, "-o", 'go-template={{index .data "admin.conf" | base64decode}}')
        Path(os.environ["KUBECONFIG"]).write_text(re.sub("server: .*", f"server: https://{endpoint}", administrator))

    def control_host(self, *arguments: str) -> None:
        run("env", f"HOST_HOME={self.work}/host", f"PODS={CHART_PODS}", "bash", str(HERE / "host.sh"), *arguments)

    def restart(self) -> None:
        kubectl("delete", "pods", "--all", *self.outer)
        for service in kubectl("get", "deployments,statefulsets", *self.outer, "-o", "name").split():
            kubectl("rollout", "status", service, "--timeout=20m", *self.outer)

    def delete(self) -> None:
        self.control_host("clean")
        # Kubelets and container runtimes have these there, wherever their other files are.
        for left in (f"{KUBELET}/device-plugins", "/var/lib/cni/results"):
            shutil.rmtree(left, ignore_errors=True)

    def tokens(self, *arguments: str) -> str:
        return run("kubeadm", "token", *arguments)


class Upstream(Cluster):
    """The same machines, and on the first of them the control plane of `kubeadm init`. Shows what fails without Myriad as well."""

    def create(self, flags: tuple[str, ...], clock: str) -> None:
        first = self.newcomers.pop(0)
        first.host("control-plane")
        first.kubeadm("init", "--kubernetes-version", VERSION, "--apiserver-advertise-address", first.address, "--pod-network-cidr", PODS)
        Path(os.environ["KUBECONFIG"]).write_text(first.run("cat", "/etc/kubernetes/admin.conf"))
        kubectl("taint", "node", first.name, "node-role.kubernetes.io/control-plane-")

    def delete(self) -> None:
        """It ends with its machine."""

    def tokens(self, *arguments: str) -> str:
        return self.machines[0].run("kubeadm", "token", *arguments)

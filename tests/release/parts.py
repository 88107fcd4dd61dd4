"""The parts of the release tests, in the order in which they run."""
import os
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import outputs
from record import Outcome, ReleaseError
from workspace import Finished, Workspace

PEERS = Path(os.environ.get("MYRIAD_PEERS", Path.home() / ".cache/myriad-peers"))
OLDER_RELEASES = ("1.34.4", "1.35.12", "1.36.8")
OLDER_API_SERVERS = tuple(f"kube-apiserver@{release}" for release in OLDER_RELEASES)
OLDER_REQUESTS = 5000
CONTROL_PLANE = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
REAL_NODES = (*CONTROL_PLANE, "kubelet", "kubeadm")

STORE_LOADS = {
    "put": "put 256 B, 1,000 clients, 1 member",
    "put-3-members": "the same, 3 members",
    "range-linearizable": "range of one key, linearizable",
    "list": "range of 100,000 keys of 1 kB",
    "kubernetes": "Kubernetes transaction, 1 kB, 1,000 clients",
    "watch": "10,000 watchers, 2,000 puts per second",
    "memory": "restart with 1,000,000 keys of 1 kB",
}
"""The loads of tests/benchmarks/store that are recorded, with their descriptions in the manual."""


@dataclass(frozen=True)
class Part:
    """
    title: the suite and its configuration, as the manual names them
    peers: the programs that tests/upstream/build.sh must build first
    """

    title: str
    peers: tuple[str, ...]
    run: Callable[[Workspace], Outcome]


def read(finished: Finished, reader: Callable[[str], Outcome]) -> Outcome:
    return outputs.confirmed(reader(finished.output), finished.exit_code)


def variable(name: str, meaning: str) -> str:
    if not os.environ.get(name):
        raise ReleaseError(f"set {name} to {meaning}")
    return os.environ[name]


def build_node_programs(work: Workspace) -> None:
    if os.geteuid() != 0:
        raise ReleaseError("real nodes need root")
    work.prepare("tests/upstream/host.sh", "build")


def conformance(work: Workspace, *flags: str) -> Outcome:
    command = ["tests/upstream/conformance", *flags, "--results", str(work.directory / "results.tsv")]
    return read(work.run(*command), outputs.conformance)


def conformance_on_simulated_nodes(work: Workspace) -> Outcome:
    return conformance(work, "--simulated")


def older_conformance(release: str) -> Part:
    return Part(f"conformance tests of Kubernetes {release} on simulated nodes", (f"e2e.test@{release}", "kubectl"),
                lambda work: conformance(work, "--simulated", "--release", release))


def conformance_on_real_nodes(work: Workspace) -> Outcome:
    build_node_programs(work)
    return conformance(work, "--containers")


def kubectl(work: Workspace) -> Outcome:
    finished = work.run("tests/upstream/kubectl/run", "--out", work.directory)
    return outputs.confirmed(outputs.kubectl(work.text("results.tsv")), finished.exit_code)


def charts(work: Workspace) -> Outcome:
    checkouts = variable("CHART_CHECKOUTS", "a directory with the charts' repositories; see tests/upstream/charts/run --help")
    with work.cluster() as cluster:
        return read(work.run("tests/upstream/charts/run", os.path.abspath(checkouts), **cluster), outputs.charts)


def envtest(work: Workspace) -> Outcome:
    finished = work.run("tests/upstream/envtest/run", "--myriad", ".", "--out", work.directory)
    return outputs.confirmed(outputs.envtest(work.text("results.tsv")), finished.exit_code)


def comparer(work: Workspace) -> Outcome:
    assets = work.directory / "assets"
    work.prepare("./myriad", "export", "assets", assets)
    with (work.control_plane("upstream", PORT="16443", APISERVER_FLAGS="--enable-admission-plugins=NodeRestriction") as upstream,
          work.control_plane("myriad", PORT="17443", KUBE_APISERVER=assets / "kube-apiserver") as myriad):
        return outputs.combined([read(work.run("tests/upstream/compare", *flags, upstream, myriad), outputs.comparer)
                                 for flags in ([], ["--vary", "all"])])


def older_comparer(work: Workspace) -> Outcome:
    outcomes = []
    for release in OLDER_RELEASES:
        assets = work.directory / f"assets-{release}"
        work.prepare("./myriad", "export", "assets", "--kubernetes-version", release, assets)
        with (work.control_plane(f"upstream-{release}", PORT="16443", KUBE_APISERVER=PEERS / f"bin/kube-apiserver@{release}") as upstream,
              work.control_plane(f"myriad-{release}", PORT="17443", KUBE_APISERVER=assets / "kube-apiserver") as myriad):
            outcomes.append(read(work.run("tests/upstream/compare", "--without-causes", "--count", str(OLDER_REQUESTS), upstream, myriad),
                                 outputs.comparer))
    return outputs.combined(outcomes)


def what_if(work: Workspace) -> Outcome:
    return read(work.run("tests/upstream/what-if", "--jobs", "3", "0-55"), outputs.what_if)


def robustness(work: Workspace) -> Outcome:
    return read(work.run("tests/upstream/robustness/run", RESULTS_DIR=work.directory / "failures"), outputs.go_test)


def maven(work: Workspace, classes: str, *arguments: str, images: bool = False) -> Outcome:
    """Runs the test classes of a Surefire pattern, apart from those that an interrupted run has finished."""
    kept = work.directory / "reports"
    kept.mkdir(exist_ok=True)
    selection = ",".join([classes, *sorted(f"!{report.stem.removeprefix('TEST-')}" for report in kept.iterdir())])
    for report in outputs.surefire_reports(work.root):
        report.unlink()
    if images:
        work.prepare(".ci/with-docker", "docker", "compose", "build")
    try:
        finished = work.run(".ci/with-docker", "./mvnw", "--batch-mode", "--no-transfer-progress", "-P-error-prone-warnings",
                            "-Dmaven.test.failure.ignore", "-Dsurefire.failIfNoSpecifiedTests=false", f"-Dtest={selection}", *arguments, "verify")
    finally:
        for report in outputs.surefire_reports(work.root):
            shutil.copy(report, kept)
    return outputs.confirmed(outputs.surefire(sorted(kept.iterdir())), finished.exit_code)


def peers_profile(work: Workspace) -> Outcome:
    build_node_programs(work)
    return maven(work, "*Test,!ChartLifeTest", "-Ppeers", "-Dgroups=peers", images=True)


def long_profile(work: Workspace) -> Outcome:
    return maven(work, "*Test", "-Plong", "-Dgroups=long")


def chart_life(work: Workspace) -> Outcome:
    build_node_programs(work)
    return maven(work, "ChartLifeTest", "-Ppeers")


def bench(*arguments: str) -> Callable[[Workspace], Outcome]:
    return lambda work: read(work.run("./myriad", "bench", *arguments, "--output", "json"), outputs.bench)


def large_rollout(work: Workspace) -> Outcome:
    with work.cluster("--nodes", "50000", "--wait", "10m") as cluster:
        return read(work.run("./myriad", "bench", "rollout", "--deployments", "500", "--replicas", "1000", "--skip-update", "--keep",
                             "--output", "json", **cluster), outputs.bench)


def store_benchmark(work: Workspace) -> Outcome:
    return read(work.run("tests/benchmarks/store", "--only", ",".join(STORE_LOADS), "--output", "json"), outputs.store_benchmark)


SUITES = {
    "conformance-simulated": Part("Kubernetes' conformance tests on simulated nodes", ("e2e.test", "kubectl"), conformance_on_simulated_nodes),
    **{f"conformance-{release.rpartition('.')[0]}": older_conformance(release) for release in OLDER_RELEASES},
    "conformance-real": Part("Kubernetes' conformance tests that need containers, on two real nodes", (*REAL_NODES, "e2e.test"),
                             conformance_on_real_nodes),
    "kubectl": Part("kubectl's own tests (`test/cmd`)", ("kubectl", "kubectl-convert"), kubectl),
    "charts": Part("public Helm charts: install, test, uninstall", ("helm", "kubectl"), charts),
    "envtest": Part("envtest suites of controller-runtime and JobSet", ("kubectl",), envtest),
    "comparer": Part("generated requests, compared with kube-apiserver", ("etcd", "kube-apiserver"), comparer),
    "comparer-older": Part("generated requests, compared with the older kube-apiservers, without the causes of a 422",
                           ("etcd", *OLDER_API_SERVERS), older_comparer),
    "what-if": Part("verdicts of `what-if`, compared with upstream's control plane", CONTROL_PLANE, what_if),
    "robustness": Part("etcd's robustness tests", ("etcdctl", "etcdutl"), robustness),
    "peers": Part("Myriad's tests with upstream's programs",
                  (*REAL_NODES, *OLDER_API_SERVERS, "etcdctl", "etcdutl", "helm", "kwok", "kwokctl"), peers_profile),
    "long": Part("Myriad's long fault tests", (), long_profile),
    "chart-life": Part("upgrade, rollback and restore of Myriad's chart on a real node", (*REAL_NODES, "helm"), chart_life),
}
BENCHMARKS = {
    "bench-rollout": Part("10,000 pods on 1,000 nodes in one process, beside the real programs with KWOK",
                          (*CONTROL_PLANE, "kwok", "kwokctl"), bench("compare", "rollout", "--skip-update", "--chart", "docs/performance/rollout.svg")),
    "bench-large": Part("500,000 pods on 50,000 nodes in one process", (), large_rollout),
    "bench-requests": Part("requests and lists with 50,000 pods, beside kube-apiserver", ("etcd", "kube-apiserver", "kubectl"),
                           bench("compare", "--pods", "50000", "--nodes", "5000")),
    "bench-store": Part("the store beside etcd", ("etcd", "benchmark"), store_benchmark),
}
PARTS = SUITES | BENCHMARKS

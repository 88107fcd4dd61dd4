"""The parts of the release tests, in the order in which they run."""
import dataclasses
import os
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import maven
import outputs
import public_operators
from inventory import SUREFIRE_CLASSES, Selection
from record import Measurement, Outcome, ReleaseError
from workspace import Finished, Workspace

PEERS = Path(os.environ.get("MYRIAD_PEERS", Path.home() / ".cache/myriad-peers"))
OLDER_RELEASES = ("1.34.4", "1.35.12", "1.36.8")
OLDER_API_SERVERS = tuple(f"kube-apiserver@{release}" for release in OLDER_RELEASES)
OLDER_REQUESTS = 5000
CONTROL_PLANE = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
REAL_NODES = (*CONTROL_PLANE, "kubelet", "kubeadm")
KWOK = (*CONTROL_PLANE, "kwok", "kwokctl")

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

PRODUCTION = ("--shape", "production", "--skip-update")
UPGRADED = ("--nodes", "10000", "--pods", "40000", "--shape", "production")
STORMS = ("scans", "accounts", "lists", "gzip", "pages", "initial-events", "rewrites", "patches", "applies", "large-object",
          "connections", "gets", "openapi", "kube-proxy", "waves", "endpoints", "dead-webhook", "conversion", "events")
"""The last two leave many objects, whose deletion would disturb the others."""
KUBECTL = ("--kubectl", str(PEERS / "bin/kubectl"))
ROLLOUT_LIMITS = ("--timeout", "--settle", "--compaction")
"""The time limits of a rollout. Like `--rounds`, each can be set with a variable, such as BENCH_SETTLE."""
CLUSTERLOADER_NODES = 2000
HOST = "tests/upstream/framework/host.sh"
HOST_HOME = Path(os.environ.get("HOST_HOME", Path.home() / ".cache/myriad-host"))


@dataclass(frozen=True)
class Part:
    """
    title: the suite and its configuration, as the manual names them
    peers: the programs that tests/upstream/build.sh must build first
    needs_command: whether ./myriad must be built first
    tests: the JUnit tests that it runs, if any
    mostly_waits: whether it runs side by side with other such parts. It must need little processor time, tolerate delays, and
        share neither ports nor files
    """

    title: str
    peers: tuple[str, ...]
    run: Callable[[Workspace], Outcome | Measurement]
    needs_command: bool = True
    tests: Selection | None = None
    mostly_waits: bool = False


def read(finished: Finished, reader: Callable[[str], Outcome]) -> Outcome:
    return outputs.confirmed(reader(finished.output), finished.exit_code)


def measure(finished: Finished, reader: Callable[[str], Measurement]) -> Measurement:
    return outputs.ended(reader(finished.output), finished.exit_code)


def variable(name: str, meaning: str) -> str:
    if not os.environ.get(name):
        raise ReleaseError(f"set {name} to {meaning}")
    return os.environ[name]


def build_node_programs(work: Workspace) -> None:
    if os.geteuid() != 0:
        raise ReleaseError("real nodes need root")
    work.prepare(HOST, "build")


def ci(work: Workspace) -> Outcome:
    return read(work.run(".ci/run"), outputs.ci)


def start_with_helm(work: Workspace, clone: Path) -> bool:
    """Follows the README and the chart's notes, with a real node in place of kind. `helm test` rolls out a Deployment."""
    variables = {"KUBECONFIG": HOST_HOME / "data/kubeconfig", "PATH": os.pathsep.join([f"{PEERS}/bin", f"{HOST_HOME}/bin", os.environ["PATH"]])}
    commands = ((".ci/with-docker", clone / "docker/images", "containerd", "/run/myriad-host/containerd.sock"),
                ("helm", "install", "myriad", clone / "helm/myriad"),
                ("kubectl", "rollout", "status", "deployment/myriad-apiserver", "--timeout=10m"),
                ("helm", "test", "myriad", "--logs"))
    try:
        work.prepare(HOST, "start")
        return all(work.run(*command, **variables).exit_code == 0 for command in commands)
    finally:
        work.uninterrupted().prepare(HOST, "clean")


def start(work: Workspace) -> Outcome:
    """Uses a new clone that only its owner can read."""
    build_node_programs(work)
    clone = work.directory / "clone"
    shutil.rmtree(clone, ignore_errors=True)
    work.prepare("sh", "-c", 'umask 077 && git clone --quiet . "$0"', clone)
    path = os.pathsep.join([f"{PEERS}/bin", os.environ["PATH"]])
    return outputs.tally([("./myriad create cluster", work.run(clone / "tests/smoke/cluster").exit_code == 0),
                          ("docker compose up", work.run(".ci/with-docker", clone / "tests/smoke/compose", PATH=path).exit_code == 0),
                          ("helm install", start_with_helm(work, clone))])


def conformance(work: Workspace, *flags: str, **variables: Path) -> Outcome:
    return read(work.run("tests/upstream/conformance/run", *flags, "--results", work.directory / "results.tsv", **variables), outputs.conformance)


def simulated_conformance(title: str, release: str = "") -> Part:
    """Without a release, it is the latest."""
    def run(work: Workspace) -> Outcome:
        with work.cluster(*(["--kubernetes-version", release] if release else [])) as cluster:
            return conformance(work, *(["--release", release] if release else []), **cluster)

    return Part(title, (f"e2e.test@{release}" if release else "e2e.test", "kubectl"), run, mostly_waits=True)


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
    with (work.control_plane("upstream", PORT="16443", APISERVER_FLAGS="--enable-admission-plugins=NodeRestriction") as real,
          work.control_plane("myriad", PORT="17443", KUBE_APISERVER=assets / "kube-apiserver") as myriad):
        return outputs.combined([read(work.run("tests/upstream/compare/run", *flags, real, myriad), outputs.comparer)
                                 for flags in ([], ["--vary", "all"])])


def older_comparer(work: Workspace) -> Outcome:
    outcomes = []
    for release in OLDER_RELEASES:
        assets = work.directory / f"assets-{release}"
        work.prepare("./myriad", "export", "assets", "--kubernetes-version", release, assets)
        with (work.control_plane(f"upstream-{release}", PORT="16443", KUBE_APISERVER=PEERS / f"bin/kube-apiserver@{release}") as real,
              work.control_plane(f"myriad-{release}", PORT="17443", KUBE_APISERVER=assets / "kube-apiserver") as myriad):
            outcomes.append(read(work.run("tests/upstream/compare/run", "--without-causes", "--count", str(OLDER_REQUESTS), real, myriad),
                                 outputs.comparer))
    return outputs.combined(outcomes)


def what_if(work: Workspace) -> Outcome:
    return read(work.run("tests/upstream/what-if/run", "--jobs", "3", "0-55"), outputs.what_if)


def robustness(work: Workspace) -> Outcome:
    return read(work.run("tests/upstream/robustness/run", RESULTS_DIR=work.directory / "failures"), outputs.go_test)


def build_images(work: Workspace) -> None:
    work.prepare(".ci/with-docker", "docker", "compose", "build")


def junit(title: str, peers: tuple[str, ...], selection: Selection, *arguments: str, before: tuple[Callable[[Workspace], None], ...] = ()) -> Part:
    def run(work: Workspace) -> Outcome:
        for step in before:
            step(work)
        return maven.run(work, selection, *arguments)

    return Part(title, peers, run, needs_command=False, tests=selection)


def chosen(*flags: str, **defaults: str) -> dict[str, str]:
    """Returns the values that the variables BENCH_FLAG give to some flags, or else these defaults."""
    values = {flag: os.environ.get(f"BENCH_{flag[2:].upper()}") or defaults.get(flag[2:], "") for flag in flags}
    return {flag: value for flag, value in values.items() if value}


def run_bench(work: Workspace, arguments: tuple[str, ...], options: dict[str, str], **cluster: Path) -> Measurement:
    flags = [word for option in options.items() for word in option]
    finished = work.run("./myriad", "bench", *arguments, *flags, "--output", "json", **cluster)
    return dataclasses.replace(measure(finished, outputs.bench), options=options)


def compare(*arguments: str, limits: tuple[str, ...] = ()) -> Callable[[Workspace], Measurement]:
    return lambda work: run_bench(work, ("compare", *arguments), chosen("--rounds", *limits))


def day(*arguments: str) -> Callable[[Workspace], Measurement]:
    return lambda work: run_bench(work, ("day", *arguments), chosen("--timeout", "--duration"))


def large_rollout(work: Workspace) -> Measurement:
    with work.cluster("--nodes", "50000", "--wait", "10m") as cluster:
        return run_bench(work, ("rollout", "--deployments", "500", "--replicas", "1000", "--skip-update", "--keep", *KUBECTL),
                         chosen(*ROLLOUT_LIMITS), **cluster)


def production_rollout(*flags: str, then: tuple[str, ...]) -> Callable[[Workspace], Measurement]:
    """Runs a second load on the full cluster, also if the rollout has failed."""
    def run(work: Workspace) -> Measurement:
        with work.cluster("--nodes", "10000", "--wait", "10m", *flags) as cluster:
            rollout = run_bench(work, ("rollout", *PRODUCTION, "--deployments", "2000", "--replicas", "100", "--keep", *KUBECTL),
                                chosen(*ROLLOUT_LIMITS, settle="15m", compaction="10m"), **cluster)
            return outputs.joined(rollout, run_bench(work, then, {}, **cluster))

    return run


def upgrade(*arguments: str, **defaults: str) -> Callable[[Workspace], Measurement]:
    return lambda work: run_bench(work, ("upgrade", *arguments), chosen("--timeout", **defaults))


def storm(*arguments: str) -> Callable[[Workspace], Measurement]:
    """BENCH_STORMS names the storms to repeat, separated by spaces, and BENCH_KUBECONFIG a cluster that is already filled."""
    def run(work: Workspace) -> Measurement:
        names = os.environ.get("BENCH_STORMS", "").split() or STORMS
        options = chosen("--timeout", "--duration", "--linger")
        if filled := os.environ.get("BENCH_KUBECONFIG"):
            return run_bench(work, ("storm", *names, "--kubeconfig", filled), options | {"--pods": "0"})
        return run_bench(work, ("storm", *names, *arguments), options)

    return run


def techniques(work: Workspace) -> Measurement:
    # With fewer nodes, the services' JVMs are tuned for startup time rather than throughput.
    with work.cluster("--nodes", "201", "--separate", "--controllers", "0", "--schedulers", "0", "--wait", "5m") as cluster:
        return outputs.joined(*(run_bench(work, (load,), {}, **cluster) for load in ("heartbeat", "bookmarks")))


def scheduler_benchmark(work: Workspace) -> Measurement:
    arguments = Selection("long", ("DecisionRateTest",)).arguments(without=[])
    return measure(work.run("./mvnw", "--batch-mode", "--no-transfer-progress", "-pl", "scheduler-service", "-am", *arguments, "test"),
                   outputs.scheduler_benchmark)


def clusterloader(work: Workspace) -> Measurement:
    directory = variable("CLUSTERLOADER_DIRECTORY", "clusterloader2/ in a copy of kubernetes/perf-tests; see docs/kubemark.md")
    rate = os.environ.get("CLUSTERLOADER_PODS_PER_SECOND") or "70"
    finished = work.run("tests/upstream/clusterloader/run", os.path.abspath(directory), "--nodes", str(CLUSTERLOADER_NODES),
                        "--pods-per-second", rate, "--out", work.directory, "--output", "json")
    measurement = outputs.clusterloader(finished.output.replace(f"{work.root}/", ""))
    return dataclasses.replace(outputs.ended(measurement, finished.exit_code), options={"--pods-per-second": rate})


def store_benchmark(work: Workspace) -> Measurement:
    return measure(work.run("tests/benchmarks/store", "--only", ",".join(STORE_LOADS), "--output", "json"), outputs.store_benchmark)


def matrix(*arguments: str) -> Callable[[Workspace], Measurement]:
    return lambda work: measure(work.run("tests/benchmarks/matrix", *arguments, "--output", "json"), outputs.bench)


def manifests(action: str, reader: Callable[[str], Measurement]) -> Callable[[Workspace], Measurement]:
    def run(work: Workspace) -> Measurement:
        finished = work.run("tests/upstream/manifests/run", action, "--jobs", "2", "--out", work.directory)
        return outputs.ended(reader(work.text("results.json")), finished.exit_code)

    return run


def manifests_benchmark(work: Workspace) -> Measurement:
    return measure(work.run("tests/benchmarks/manifests", "--output", "json"), outputs.bench)


def operator_reports(work: Workspace) -> Measurement:
    finished = work.run("tests/upstream/operator-reports/run", "--jobs", "6", "--out", work.directory)
    return outputs.ended(outputs.operator_reports(work.text("results.json")), finished.exit_code)


GATE = {
    "ci": Part("Myriad's CI", (), ci, needs_command=False),
    "faults": junit("Myriad's tests of failing processes, networks and disks", ("kubectl",), Selection("(faults | replicated) & !(peers | long)")),
    "start": Part("the README's three ways to start, from a new clone", (*CONTROL_PLANE, "kubelet", "helm"), start, needs_command=False),
    "conformance-simulated": simulated_conformance("Kubernetes' conformance tests on simulated nodes"),
}
"""What a release needs on its code."""
SUITES = GATE | {
    **{f"conformance-{release.rpartition('.')[0]}": simulated_conformance(f"conformance tests of Kubernetes {release} on simulated nodes", release)
       for release in OLDER_RELEASES},
    "conformance-real": Part("Kubernetes' conformance tests that need containers, on two real nodes", (*REAL_NODES, "e2e.test"),
                             conformance_on_real_nodes),
    "kubectl": Part("kubectl's own tests (`test/cmd`)", ("kubectl", "kubectl-convert"), kubectl),
    "charts": Part("public Helm charts: install, test, uninstall", ("helm", "kubectl"), charts, mostly_waits=True),
    "envtest": Part("envtest suites of controller-runtime and JobSet", ("kubectl",), envtest),
    "comparer": Part("generated requests, compared with kube-apiserver", ("etcd", "kube-apiserver"), comparer),
    "comparer-older": Part("generated requests, compared with the older kube-apiservers, without the causes of a 422",
                           ("etcd", *OLDER_API_SERVERS), older_comparer),
    "what-if": Part("verdicts of `what-if`, compared with upstream's control plane", CONTROL_PLANE, what_if),
    "robustness": Part("etcd's robustness tests", ("etcdctl", "etcdutl"), robustness),
    "features": junit("Myriad's tests of clients, imports, `check operator`, the dashboard, packages, Compose and the manual's examples",
                      ("kubectl", "helm"),
                      Selection("(clients | imports | operators | browser | packages | containers | examples) & !(peers | long | faults | replicated)"),
                      "-Pbrowser,dist", "-DskipTests=false"),
    "peers": junit("Myriad's tests with upstream's programs", (*REAL_NODES, *OLDER_API_SERVERS, "etcdctl", "etcdutl", "helm", "helm@4", "pre-commit", "kwok", "kwokctl"),
                   Selection("peers", (*SUREFIRE_CLASSES, "!ChartLifeTest", "!YearTest")), before=(build_node_programs, build_images)),
    "long": junit("Myriad's long fault tests", (), Selection("long & !peers")),
    "chart-life": junit("upgrade, rollback and restore of Myriad's chart on a real node", (*REAL_NODES, "helm"),
                        Selection("peers", ("ChartLifeTest",)), before=(build_node_programs,)),
    "year": junit("a year of operation for a local cluster, Compose and the chart", (*REAL_NODES, "helm", "strict-client"),
                  Selection("peers", ("YearTest",)), before=(build_node_programs,)),
}
BENCHMARKS = {
    "bench-rollout": Part("100 production-sized applications of 50 pods on 1,000 nodes, beside the real programs with KWOK", KWOK,
                          compare("rollout", *PRODUCTION, "--deployments", "100", "--replicas", "50", *KUBECTL,
                                  "--chart", "docs/performance/rollout.svg", limits=ROLLOUT_LIMITS)),
    "bench-rollout-bare": Part("10,000 minimal pods on 1,000 nodes, beside the real programs with KWOK", KWOK,
                               compare("rollout", "--skip-update", *KUBECTL, limits=ROLLOUT_LIMITS)),
    "bench-production": Part("200,000 production-sized pods on 10,000 nodes in one process", ("kubectl",),
                             production_rollout(then=("describe", *KUBECTL))),
    "bench-production-separate": Part("the same with separate services and standbys, and a handover", ("kubectl",),
                                      production_rollout("--controllers", "2", "--schedulers", "2", then=("handover",))),
    "bench-large": Part("500,000 minimal pods on 50,000 nodes in one process", ("kubectl",), large_rollout),
    "bench-day": Part("a working day of 900 teams with 200,000 pods on 10,000 nodes in one process", ("kubectl",),
                      day("--nodes", "10000", "--teams", "900", *KUBECTL)),
    "bench-day-compare": Part("a working day of 10 teams on 1,000 nodes, beside the real programs with KWOK", KWOK,
                              day("--compare", "--nodes", "1000", "--teams", "10", *KUBECTL)),
    "bench-upgrade": Part("a rolling upgrade of a replicated cluster with 40,000 production-sized pods on 10,000 nodes", (), upgrade(*UPGRADED)),
    "bench-full": Part("a rolling upgrade of a replicated cluster with a million objects, of which 200,000 are production-sized pods on 10,000 nodes", (),
                       upgrade("--nodes", "10000", "--pods", "200000", "--shape", "production", "--total", "1000000", timeout="90m")),
    "bench-upgrade-bare": Part("a rolling upgrade of a replicated cluster with 200,000 minimal pods on 10,000 nodes", (), upgrade("--nodes", "10000", "--pods", "200000")),
    "bench-upgrade-kill": Part("each process killed during a rollout of 40,000 production-sized pods, and one member's data deleted", (),
                               upgrade(*UPGRADED, "--kill")),
    "bench-upgrade-compare": Part("a rolling restart of three stores and two API servers, beside etcd and kube-apiserver", ("etcd", "kube-apiserver"),
                                  upgrade("--compare", "--nodes", "1000", "--pods", "10000")),
    "bench-storm": Part("storms of clients on a replicated cluster with 40,000 production-sized pods on 10,000 nodes", (), storm(*UPGRADED)),
    "bench-storm-compare": Part("storms of clients on 300 nodes, beside the real programs with KWOK", KWOK,
                                lambda work: run_bench(work, ("storm", *STORMS, "--compare", "--nodes", "300", "--pods", "1000", "--shape", "production",
                                                              "--duration", "15s", "--linger", "3s", *KUBECTL), chosen("--objects"))),
    "bench-requests": Part("requests and lists with 50,000 pods, beside kube-apiserver", ("etcd", "kube-apiserver", "kubectl"),
                           compare("--pods", "50000", "--nodes", "5000")),
    "bench-matrix": Part("41 kinds of requests with public objects, beside kube-apiserver", ("etcd", "kube-apiserver"), matrix()),
    "bench-matrix-confirming": Part("15 other kinds of requests, which nobody has optimized", ("etcd", "kube-apiserver"), matrix("--confirming")),
    "bench-custom": Part("100,000 custom resources, beside kube-apiserver", ("etcd", "kube-apiserver"), compare("custom", limits=("--timeout",))),
    "bench-techniques": Part("heartbeats against Leases, and watches with and without bookmarks", (), techniques),
    "bench-scheduler": Part("the scheduling algorithm alone", (), scheduler_benchmark, needs_command=False),
    "bench-store": Part("the store beside etcd", ("etcd", "benchmark"), store_benchmark),
    "manifests-failures": Part("`check manifests` on public failures, beside two linters",
                               ("kubectl", "helm", "helm@4", "kubeconform", "kubectl-validate"), manifests("failures", outputs.manifest_failures)),
    "manifests-releases": Part("`check manifests` on consecutive public releases", ("kubectl", "helm"),
                               manifests("releases", outputs.manifest_releases)),
    "manifests-commits": Part("`check manifests` on the latest commits of whole public repositories", ("kubectl", "helm"),
                              manifests("commits", outputs.manifest_releases)),
    "bench-manifests": Part("`check manifests` with 20 and 1,000 objects", ("kubectl", "helm"), manifests_benchmark),
    "operator-reports": Part("`check operator` on public bug reports", (), operator_reports),
    "operators-public": Part("`check operator` on public operators", public_operators.PEERS, public_operators.verdicts),
    "bench-operator": Part("`check operator` with the Prometheus Operator", ("prometheus-operator",), public_operators.times),
    "clusterloader": Part(f"ClusterLoader2's load test with {CLUSTERLOADER_NODES:,} nodes", ("kubectl",), clusterloader),
}
PARTS = SUITES | BENCHMARKS

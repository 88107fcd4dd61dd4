"""The operators that `operators` checks, each with the arguments of `check operator` for its published manifests."""
import base64
import json
import re
import shutil
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from framework.programs import PEERS, ROOT, RunFailed

CASES = Path(__file__).with_name("cases")
AS_IN_ITS_POD = ("--in-cluster", "--deployment-args")
PREPARATION_SECONDS_MAX = 900
REVISIONS = ("FIRST", "SECOND")
"""The placeholders in samples whose content is generated."""

Arguments = list[str | Path]


@dataclass(frozen=True)
class Operator:
    """
    prepare: writes what it generates to a directory, and returns the arguments
    peers: what build.sh must build for it
    version: the variable of build.sh that has its version
    checks: the only checks that it can complete; empty for all
    """

    name: str
    prepare: Callable[[Path], Arguments]
    peers: tuple[str, ...] = ()
    version: str = ""
    checks: str = ""

    def title(self) -> str:
        return self.name.format(*re.findall(rf"(?m)^{self.version}=(\S+)", (CASES.parents[1] / "build.sh").read_text()))


def output(*command: str | Path, text: str = "") -> str:
    result = subprocess.run(command, input=text, cwd=ROOT, capture_output=True, text=True, timeout=PREPARATION_SECONDS_MAX, check=False)
    if result.returncode:
        raise RunFailed(f"{command[0]} failed: {(result.stdout + result.stderr).strip()}")
    return result.stdout


def filled(template: Path, directory: Path, values: dict[str, str]) -> Path:
    """Copies a file, and replaces each "{{NAME}}" in it."""
    copy = directory / template.name
    copy.write_text(re.sub(r'"\{\{(\w+)}}"', lambda found: json.dumps(values[found[1]]), template.read_text()))
    return copy


def certificate(directory: Path, name: str) -> Path:
    """Writes NAME.crt and NAME.key, and returns the former."""
    file = directory / f"{name}.crt"
    output("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", f"/CN={name}", "-keyout", file.with_suffix(".key"), "-out", file)
    return file


def sealed_secrets(directory: Path) -> Arguments:
    # A sample can be sealed only for a key that exists before the controller starts.
    public, key = certificate(directory, "tls"), directory / "key.json"
    key.touch(0o600)
    key.write_text(json.dumps({
        "apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/tls",
        "metadata": {"name": "sealing-key", "labels": {"sealedsecrets.bitnami.com/sealed-secrets-key": "active"}},
        "data": {file.name: base64.b64encode(file.read_bytes()).decode() for file in (public, public.with_suffix(".key"))}}))
    sealed = {name: output(PEERS / "kubeseal", "--raw", "--scope=cluster-wide", "--cert", public, "--from-file=/dev/stdin", text=name)
              for name in REVISIONS}
    return ["--manifests", PEERS / "sealed-secrets.src/helm/sealed-secrets", "--manifests", key,
            "--sample", filled(CASES / "sealed-secrets.yaml", directory, sealed), *AS_IN_ITS_POD, "--", PEERS / "sealed-secrets"]


def trust_manager(directory: Path) -> Arguments:
    sample = filled(CASES / "trust-manager.yaml", directory, {name: certificate(directory, name).read_text() for name in REVISIONS})
    # The default package of authorities comes from the image of an init container.
    return ["--manifests", PEERS / "trust-manager.src/deploy/charts/trust-manager", "--set=defaultPackage.enabled=false",
            "--namespace=cert-manager", "--sample", sample, *AS_IN_ITS_POD, "--", PEERS / "trust-manager"]


def reloader(_: Path) -> Arguments:
    return ["--manifests", PEERS / "reloader.src/deployments/kubernetes/chart/reloader", "--sample", CASES / "reloader.yaml",
            *AS_IN_ITS_POD, "--", PEERS / "reloader"]


def kopf(directory: Path) -> Arguments:
    source = PEERS / "kopf.src"
    return ["--manifests", source / "examples/crd.yaml", "--manifests", source / "docs/deployment-depl.yaml",
            "--manifests", filled(source / "docs/deployment-rbac.yaml", directory, {"NAMESPACE": "default"}),
            "--sample", CASES / "kopf.yaml", "--", PEERS / "kopf", "run", "--all-namespaces", source / "examples/02-children/example.py"]


def kopf_with_status(directory: Path) -> Arguments:
    return ["--manifests", CASES / "kopf-status.yaml", *kopf(directory)]


def jobset(_: Path) -> Arguments:
    # A certificate that the operator issues for itself is not valid for the loopback address.
    return ["--manifests", PEERS / "jobset.src/charts/jobset", "--set=certManager.enable=true", "--sample", CASES / "jobset.yaml",
            *AS_IN_ITS_POD, "--", PEERS / "jobset"]


def prometheus_operator(_: Path) -> Arguments:
    return ["--manifests", PEERS / "prometheus-operator.yaml", "--sample", CASES / "prometheus-operator.yaml",
            *AS_IN_ITS_POD, "--", PEERS / "prometheus-operator"]


def java_command(example: Path, directory: Path, main_class: str) -> Arguments:
    """Compiles a copy of an example without the dependencies of its tests, so that the test library need not be installed."""
    for stale in ("src", "target"):
        shutil.rmtree(directory / stale, ignore_errors=True)
    shutil.copytree(example / "src/main", directory / "src/main")
    (directory / "pom.xml").write_text(re.sub(r"(?s)<dependency>.*?</dependency>", lambda found: "" if "<scope>test<" in found[0] else found[0],
                                              (example / "pom.xml").read_text()))
    output(ROOT / "mvnw", "--batch-mode", "--quiet", "--file", directory / "pom.xml", "compile", "dependency:copy-dependencies")
    return ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-cp", f"{directory}/target/classes:{directory}/target/dependency/*",
            main_class]


def java_operator_sdk(directory: Path) -> Arguments:
    example = ROOT / "examples/java-operator-sdk"
    return ["--manifests", example / "k8s", "--manifests", example / "src/main/resources/META-INF/fabric8",
            "--sample", example / "src/test/resources/shop.yaml", "--", *java_command(example, directory, "com.example.shop.ShopReconciler")]


def spring_boot(directory: Path) -> Arguments:
    example = ROOT / "examples/spring-boot"
    return ["--manifests", example / "k8s", "--sample", CASES / "spring-boot.yaml",
            "--", *java_command(example, directory, "com.example.budgets.BudgetApplication")]


OPERATORS = {
    "sealed-secrets": Operator("Sealed Secrets {}", sealed_secrets, ("helm", "sealed-secrets", "kubeseal"), "SEALED_SECRETS"),
    "trust-manager": Operator("trust-manager {}", trust_manager, ("helm", "trust-manager"), "TRUST_MANAGER"),
    "reloader": Operator("Reloader {}", reloader, ("helm", "reloader"), "RELOADER"),
    "kopf": Operator("kopf {}, example `02-children`; only `permissions`", kopf, ("kopf",), "KOPF", "permissions"),
    "kopf-with-status": Operator("kopf {}, example `02-children`, permitted to patch the status", kopf_with_status, ("kopf",), "KOPF"),
    "jobset": Operator("JobSet {}", jobset, ("helm", "jobset"), "JOBSET"),
    "prometheus-operator": Operator("Prometheus Operator {}", prometheus_operator, ("prometheus-operator",), "PROMETHEUS_OPERATOR"),
    "java-operator-sdk": Operator("`examples/java-operator-sdk`", java_operator_sdk),
    "spring-boot": Operator("`examples/spring-boot`", spring_boot),
}

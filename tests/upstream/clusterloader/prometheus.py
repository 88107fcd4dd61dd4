"""Runs a local Prometheus in place of the one that ClusterLoader2 deploys as a pod."""
import json
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import yaml

# The API server does not proxy to the loopback address. This one is reserved for documentation, and exists only in the test's network namespace.
ADDRESS = "192.0.2.1"
PORT = 9090
NAME = "prometheus-k8s"
NAMESPACE = "monitoring"
# As in ClusterLoader2's ServiceMonitor for the control plane.
SCRAPE_INTERVAL = "5s"
LATENCY_RULE = "apiserver:apiserver_request_sli_latency_1m:histogram_quantile"


@dataclass(frozen=True)
class Target:
    """The metrics endpoint of a control plane service. Without TLS files, it is scraped over HTTP."""

    job: str
    port: int
    tls: dict[str, str]


def start(clusterloader: Path, targets: list[Target], directory: Path) -> subprocess.Popen[bytes]:
    """Starts Prometheus with ClusterLoader2's recording rules for API latency."""
    rules = (clusterloader / "pkg/prometheus/manifests/prometheus-rules.yaml").read_text()
    needed = [rule for group in yaml.safe_load(rules)["spec"]["groups"] for rule in group["rules"] if rule.get("record") == LATENCY_RULE]
    (directory / "rules.yaml").write_text(yaml.safe_dump({"groups": [{"name": "latency", "rules": needed}]}))
    jobs = [{"job_name": target.job, "scheme": "https" if target.tls else "http", "tls_config": target.tls,
             "static_configs": [{"targets": [f"127.0.0.1:{target.port}"]}]} for target in targets]
    (directory / "prometheus.yaml").write_text(yaml.safe_dump({
        "global": {"scrape_interval": SCRAPE_INTERVAL, "evaluation_interval": "30s"}, "rule_files": ["rules.yaml"], "scrape_configs": jobs}))
    with (directory / "prometheus.log").open("w") as log:
        return subprocess.Popen(["prometheus", "--config.file=prometheus.yaml", "--storage.tsdb.path=prometheus",
                                 f"--web.listen-address={ADDRESS}:{PORT}"], cwd=directory, stdout=log, stderr=log)


def publish(kubectl: Callable[..., str]) -> None:
    """Makes Prometheus the endpoint of the Service that ClusterLoader2 queries. The proxy requires a pod with the endpoint's address."""
    metadata = {"name": NAME, "namespace": NAMESPACE}
    objects = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "local-prometheus", "namespace": NAMESPACE}},
        {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {
            "schedulerName": "none", "serviceAccountName": "local-prometheus", "containers": [{"name": "prometheus", "image": "prometheus"}]}},
        {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": metadata | {"labels": {"kubernetes.io/service-name": NAME}},
         "addressType": "IPv4", "ports": [{"name": "web", "port": PORT}],
         "endpoints": [{"addresses": [ADDRESS], "conditions": {"ready": True}, "targetRef": metadata | {"kind": "Pod"}}]},
    ]
    kubectl("create", "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    kubectl("patch", "pod", NAME, f"--namespace={NAMESPACE}", "--subresource=status",
            "--patch", json.dumps({"status": {"podIP": ADDRESS, "podIPs": [{"ip": ADDRESS}]}}))

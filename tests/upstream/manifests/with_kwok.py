"""Makes a change on upstream's control plane with KWOK's nodes, and prints what fails there.

KWOK starts every pod, whatever it refers to, and completes every Job. Webhooks are stored, but not called. A custom kind that the
change does not define gets a definition without a schema.
"""
import os
import subprocess
import tempfile
import time
from pathlib import Path

import yaml
from framework.control_plane import ENVIRONMENT, LIMIT_SECONDS, ControlPlane, as_list, attempts, manifest
from framework.programs import PEERS
from revisions import TABLES, Change, go_module, output

ZONES = ("zone-a", "zone-b", "zone-c")
VOLUMES = 20
HOOK_SECONDS = 45
# A rollout that has not moved for this long counts as stuck.
STALL_SECONDS = 30
STAGES = ("node/fast/node-initialize", "node/heartbeat-with-lease/node-heartbeat-with-lease", "pod/fast/pod-ready", "pod/fast/pod-complete",
          "pod/fast/pod-delete")


def default_target() -> list[dict]:
    """Returns three roomy nodes in three zones, and a default StorageClass with volumes."""
    capacity = {"cpu": "32", "memory": "256Gi", "pods": "110", "ephemeral-storage": "100Gi"}
    nodes = [manifest("v1", "Node", f"node-{index}", {"labels": {"kubernetes.io/hostname": f"node-{index}", "kubernetes.io/os": "linux",
                                                                 "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": zone}},
                      status={"capacity": capacity, "allocatable": capacity}) for index, zone in enumerate(ZONES)]
    volumes = [manifest("v1", "PersistentVolume", f"volume-{index}", {},
                        spec={"storageClassName": "standard", "capacity": {"storage": "1Ti"}, "hostPath": {"path": "/unused"},
                              "accessModes": ["ReadWriteOnce", "ReadWriteMany", "ReadOnlyMany"]}) for index in range(VOLUMES)]
    return [*nodes, *volumes, manifest("storage.k8s.io/v1", "StorageClass", "standard",
                                       {"annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
                                       provisioner="kubernetes.io/no-provisioner")]


def stand_ins(rendered: str) -> list[dict]:
    """Returns definitions for the custom kinds that are used but not defined."""
    items = [item for item in yaml.load_all(rendered, yaml.BaseLoader) if item]
    defined = {item["spec"]["group"] for item in items if item["kind"] == "CustomResourceDefinition"}
    kinds = {(*item["apiVersion"].split("/"), item["kind"]) for item in items if "." in item["apiVersion"]}
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    return [manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{kind.lower()}s.{group}",
                     spec={"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": f"{kind.lower()}s"},
                           "versions": [{"name": version, "served": True, "storage": True, "schema": schema}]})
            for group, version, kind in kinds if group not in defined and not group.endswith(".k8s.io")]


def title(item: dict) -> str:
    return f"{item['kind']} {item['metadata']['namespace']}/{item['metadata']['name']}"


def shortfall(workload: dict) -> str:
    """Says what keeps a workload from being rolled out; nothing if it is."""
    status = workload.get("status", {})
    if workload["kind"] == "Job":
        return "" if status.get("succeeded") else "not complete"
    if status.get("observedGeneration") != workload["metadata"]["generation"]:
        return "not seen by its controller"
    keys = (("currentNumberScheduled", "updatedNumberScheduled", "numberReady") if workload["kind"] == "DaemonSet"
            else ("replicas", "updatedReplicas", "readyReplicas"))
    wanted = workload["spec"].get("replicas", status.get("desiredNumberScheduled"))
    existing, updated, ready = (status.get(key, 0) for key in keys)
    replaced = updated == wanted or workload["spec"].get("updateStrategy", {}).get("type") == "OnDelete"
    return "" if existing == ready == wanted and replaced else f"wants {wanted} pods; has {existing}, {updated} updated, {ready} ready"


class KwokControlPlane(ControlPlane):
    environment = ENVIRONMENT | {"APISERVER_FLAGS": "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook"}

    def start_kubelets(self) -> None:
        stages = go_module("sigs.k8s.io/kwok", "KWOK")[1] / "kustomize/stage"
        self.spawn("kwok", [PEERS / "kwok", "--kubeconfig=kubeconfig", "--manage-all-nodes", "--node-lease-duration-seconds=8",
                            *(f"--config={stages / stage}.yaml" for stage in STAGES)])

    def get(self, *paths: str) -> list[dict]:
        answers = [self.request("GET", path) for path in paths]
        return [item | {"kind": answer["kind"].removesuffix("List")} for answer in answers for item in answer["items"]]

    def unready(self) -> list[str]:
        """Waits until all workloads are rolled out or stuck, and returns the latter."""
        previous, since = None, 0.0
        for _ in attempts(lambda: "the workloads still change"):
            workloads = self.get("/apis/apps/v1/deployments", "/apis/apps/v1/statefulsets", "/apis/apps/v1/daemonsets", "/apis/batch/v1/jobs")
            current = [f"{title(one)}: {missing}" for one in workloads if (missing := shortfall(one))]
            if current != previous:
                previous, since = current, time.monotonic()
            if not current or time.monotonic() - since > STALL_SECONDS:
                return current

    def services_without_pods(self) -> list[str]:
        """Compares labels, because the EndpointSlices may lag behind."""
        pods = [pod["metadata"] for pod in self.get("/api/v1/pods") if "deletionTimestamp" not in pod["metadata"]]
        return [f"{title(service)}: selects no pod" for service in self.get("/api/v1/services")
                if (wanted := service["spec"].get("selector"))
                and not any(pod["namespace"] == service["metadata"]["namespace"] and wanted.items() <= pod.get("labels", {}).items() for pod in pods)]

    def deploy(self, change: Change, revision: Path) -> list[str]:
        """Returns what fails when a revision is installed, or replaces the one before it."""
        if definitions := stand_ins(change.rendered(revision, self.request("GET", "/version")["gitVersion"])):
            self.apply(definitions)
            self.run(self.kubectl("wait", "--for=condition=Established", "-f", "-"), input=as_list(definitions))
        if change.is_chart:
            command = [PEERS / change.case.helm, "upgrade", "--install", change.case.project, revision, "--kubeconfig=kubeconfig",
                       "--create-namespace", f"--timeout={HOOK_SECONDS}s", *change.helm_flags()]
        else:
            command = self.kubectl("apply", "-k" if revision.is_dir() else "-f", str(revision))
        result = subprocess.run(command, cwd=self.directory, env={"PATH": os.environ["PATH"], "HOME": str(self.directory)},
                                capture_output=True, text=True, timeout=LIMIT_SECONDS, check=False)
        unready = self.unready()
        events = self.get("/api/v1/events?fieldSelector=type=Warning") if unready else []
        latest = {f"{event['involvedObject']['kind']} {event['involvedObject']['name']}": event["message"]
                  for event in sorted(events, key=lambda event: int(event["metadata"]["resourceVersion"]))}
        return [*([f"refused: {result.stderr.strip()}"] if result.returncode else []), *unready, *self.services_without_pods(),
                *(f"last warning of {subject}: {message}" for subject, message in latest.items())]


def compare(change: Change) -> bool:
    """Returns whether the new revision was deployed without a failure. The process must have a network namespace of its own."""
    output("ip", "link", "set", "lo", "up")
    with tempfile.TemporaryDirectory(prefix="manifests-", ignore_cleanup_errors=True) as directory:
        control_plane = KwokControlPlane(Path(directory))
        try:
            control_plane.start()
            described = list(yaml.safe_load_all((TABLES / change.case.cluster).read_text())) if change.case.cluster else []
            control_plane.apply([*default_target(), *(item for item in described if item["kind"] != "NodePools")])
            for side, revision in (("old", change.old), ("new", change.new)):
                if revision:
                    failures = control_plane.deploy(change, revision)
                    print(f"{change.case.name}, {side} revision:", *(failures or ["nothing fails"]), sep="\n  ", flush=True)
            return not failures
        finally:
            control_plane.stop()

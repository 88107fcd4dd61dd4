"""Builds the children of a widget."""
import base64
import os

from . import Object

POD_SPEC = {"containers": [{"name": "main", "image": "example.com/application"}]}


def labels(widget: Object) -> dict[str, str]:
    return {"widget": widget["metadata"]["name"]}


def child(widget: Object, suffix: str = "", *, owned: bool = True, **fields: object) -> Object:
    parent = widget["metadata"]
    owner = {"apiVersion": widget["apiVersion"], "kind": widget["kind"], "name": parent["name"], "uid": parent["uid"], "controller": True}
    return {"metadata": {"namespace": parent["namespace"], "name": parent["name"] + suffix, "labels": labels(widget),
                         "ownerReferences": [owner] if owned else []}, **fields}


def part(widget: Object, *, generate_name: bool = False) -> Object:
    result = child(widget, apiVersion=widget["apiVersion"], kind="Part")
    if generate_name:
        result["metadata"]["generateName"] = result["metadata"].pop("name") + "-"
    return result


def service(widget: Object, *, owned: bool = True) -> Object:
    return child(widget, owned=owned, spec={"ports": [{"port": 80}]})


def workload(widget: Object, suffix: str = "", pod_labels: dict[str, str] | None = None, **spec: object) -> Object:
    """Returns a Deployment or a StatefulSet."""
    selector = labels(widget) | (pod_labels or {})
    return child(widget, suffix, spec={"selector": {"matchLabels": selector}, "template": {"metadata": {"labels": selector}, "spec": POD_SPEC}, **spec})


def database(widget: Object, **claim_metadata: object) -> Object:
    """Returns a StatefulSet whose pods have a claim each."""
    claim = {"metadata": {"name": "data", **claim_metadata}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
    return workload(widget, replicas=widget["spec"]["size"], volumeClaimTemplates=[claim], persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"})


def random_value() -> str:
    """Returns a value for a Secret's data."""
    return base64.b64encode(os.urandom(16).hex().encode()).decode()

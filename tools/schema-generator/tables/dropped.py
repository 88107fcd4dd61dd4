"""The feature gate without which the API server drops a field. Corrects the markers +featureGate by what upstream's drop functions do."""
import sys
from typing import Any

Facts = dict[str, Any]

# The fields whose marker is missing, or names no gate.
UNMARKED = {"BasicDevice.nodeSelector": "DRAPartitionableDevices",
            "DeploymentStatus.terminatingReplicas": "DeploymentReplicaSetTerminatingReplicas",
            "Lifecycle.stopSignal": "ContainerStopSignals",
            "NodeSpec.configSource": "DynamicKubeletConfig",
            "NodeStatus.config": "DynamicKubeletConfig",
            "ReplicaSetStatus.terminatingReplicas": "DeploymentReplicaSetTerminatingReplicas",
            "VolumeMountStatus.volumeStatus": "ImageVolumeWithDigest",
            "VolumeProjection.podCertificate": "PodCertificateRequest"}
# The fields that upstream does not drop, despite their marker.
NEVER_DROPPED = {"AllocationResult.allocationTimestamp", "CSIDriverSpec.storageCapacity", "ContainerStatus.stopSignal",
                 "DeviceRequestAllocationResult.tolerations", "TypedObjectReference.namespace"}
# How an older version differs from the newest. None stands for a field that it does not drop.
OLDER: dict[str, dict[str, str | None]] = {
    "1.34": {"AllocationResult.allocationTimestamp": "DRADeviceBindingConditions", "DeviceConstraint.distinctAttribute": None,
             "DeviceRequest.tolerations": None, "DeviceSubRequest.tolerations": None, "ExactDeviceRequest.tolerations": None},
}
# The gates that were removed together with their feature. Their fields are dropped in every version.
REMOVED = {"DynamicKubeletConfig"}


def mark(types: dict[str, Facts], release: str, newest: dict[str, Facts]) -> None:
    """Corrects the gates in a release's types. An older release starts from the newest one's gates, since it lacks some markers."""
    corrections = UNMARKED | dict.fromkeys(NEVER_DROPPED) | OLDER.get(release.rpartition(".")[0], {})
    for name, facts in types.items():
        for key, field in facts["fields"].items():
            marked = newest.get(name, {}).get("fields", {}).get(key, field).get("gate")
            field.pop("gate", None)
            if gate := corrections.get(f"{name.rsplit('.', 1)[1]}.{key}", marked):
                field["gate"] = gate


def check(types: dict[str, Facts], gates: set[str]) -> None:
    """Fails for a gate that no release has, because the API server would always drop its field."""
    for name, facts in types.items():
        for key, field in facts["fields"].items():
            if "gate" in field and field["gate"] not in gates and field["gate"] not in REMOVED:
                sys.exit(f"{name}.{key} has the unknown feature gate {field['gate']}: correct it in tables/dropped.py")

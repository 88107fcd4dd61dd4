"""storage.json: under which key, in which version and how the API server stores each kind.

Upstream's own test of that has a table of all kinds; how they are encoded is in no table.
"""
import json
import re
from pathlib import Path
from typing import Any

ROW = re.compile(r'^\t+gvr\("([^"]*)", "([^"]*)", "([^"]*)"\): \{\n(.*?)^\t+\},', re.M | re.S)
AS_JSON = {"apiextensions.k8s.io", "apiregistration.k8s.io"}
EXPIRING = {"events"}
# What no client writes.
OTHERS: dict[str, dict[str, Any]] = {
    "RangeAllocation": {"encoding": "protobuf", "etcdLease": False, "key": "/registry/ranges/servicenodeports", "storageVersion": "v1"},
    "custom resources": {"encoding": "json", "etcdLease": False,
                         "key": "/registry/{group}/{plural}/{namespace}/{name} or /registry/{group}/{plural}/{name}",
                         "storageVersion": "the storage version of the definition"},
    "peerserverleases": {"encoding": "protobuf", "etcdLease": True, "key": "/registry/peerserverleases/{identity}",
                         "kind": "Endpoints", "storageVersion": "v1"},
}


def read(kubernetes: Path, resources: list[dict[str, Any]]) -> dict[str, Any]:
    text = (kubernetes / "test/integration/etcd/data.go").read_text()
    known = {(entry["group"], entry["resource"]): entry for entry in resources}
    table = dict(OTHERS)
    for group, version, plural, body in ROW.findall(text):
        entry = known.get((group, plural))
        key = re.search(r'ExpectedEtcdPath:\s+"(/registry/[^"]*?)/?(?:[^"/]*"|" \+ namespace)', body)
        if entry is None or key is None:
            continue
        other = re.search(r'ExpectedGVK:\s+gvkP\("([^"]*)", "([^"]*)"', body)
        stored = "/".join(filter(None, other.groups() if other else (group, version)))
        name = "/{namespace}/{name}" if entry["namespaced"] else "/{name}"
        table[".".join(filter(None, (entry["kind"], group)))] = {
            "encoding": "json" if group in AS_JSON else "protobuf", "etcdLease": plural in EXPIRING,
            "key": key[1] + name, "storageVersion": stored}
    return table


def text(table: dict[str, Any]) -> str:
    return "{\n" + ",\n".join(f"{json.dumps(kind)}: {json.dumps(table[kind], sort_keys=True)}" for kind in sorted(table)) + "\n}\n"

"""The default RBAC objects of a release, from the files that upstream tests its bootstrap policy with."""
import json
from pathlib import Path
from typing import Any

Facts = dict[str, Any]
FILES = ("cluster-roles", "controller-roles", "cluster-role-bindings", "controller-role-bindings", "namespace-roles", "namespace-role-bindings")


def read(kubernetes: Path) -> dict[str, Facts]:
    """The objects by KIND/NAMESPACE/NAME."""
    objects = {}
    for name in FILES:
        lines = (kubernetes / f"plugin/pkg/auth/authorizer/rbac/bootstrappolicy/testdata/{name}.yaml").read_text().splitlines()
        for item in _block(lines)["items"]:
            metadata = item["metadata"]
            objects[f"{item['kind']}/{metadata.get('namespace', '')}/{metadata['name']}"] = item
    return objects


def _block(lines: list[str]) -> Any:
    """Parses the block style in which Go writes YAML: lists, mappings and strings."""
    is_list = lines[0].startswith("- ")
    entries: list[list[str]] = []
    for line in lines:
        if line.startswith(" ") or (line.startswith("- ") and not is_list):
            entries[-1].append(line)
        else:
            entries.append([line])
    if is_list:
        return [_block([line[2:] for line in entry]) for entry in entries]
    if ": " not in lines[0] and not lines[0].endswith(":"):
        return _scalar(lines[0])
    mapping = {}
    for first, *rest in entries:
        key, _, value = first.partition(": ") if ": " in first else (first[:-1], "", "")
        if value != "null":
            mapping[key] = _scalar(value) if value else _block(rest if rest[0].startswith("- ") else [line[2:] for line in rest])
    return mapping


def _scalar(text: str) -> Any:
    return json.loads(text) if text[0] in '"{[' else text.strip("'")

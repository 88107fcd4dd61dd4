"""resources.json: the resources of all groups and versions, as the API server lists them."""
import json
from pathlib import Path
from typing import Any

Facts = dict[str, Any]


def load(path: Path) -> Any:
    return json.loads(path.read_text())


def groups(directory: Path) -> list[Facts]:
    """The groups in the order in which they are served, each with its versions, the preferred one named."""
    core = load(directory / "api.json")["versions"]
    return [{"name": "", "versions": core, "preferred": core[0]}] + [
        {"name": group["name"], "versions": [version["version"] for version in group["versions"]],
         "preferred": group["preferredVersion"]["version"]} for group in load(directory / "apis.json")["groups"]]


def resources(directory: Path, types: dict[str, Facts]) -> list[Facts]:
    kinds: dict[tuple[str, str, str], str] = {}
    for name, facts in types.items():
        if len(facts.get("gvk", [])) == 1:
            kind = facts["gvk"][0]
            kinds.setdefault((kind["group"], kind["version"], kind["kind"]), name)
    found = []
    for path in sorted(directory.glob("*__*.json")):
        document = load(path)
        if document.get("kind") == "APIResourceList":
            found += _version(document, kinds)
    return sorted(found, key=lambda entry: (entry["group"], entry["version"], entry["resource"]))


def _version(document: Facts, kinds: dict[tuple[str, str, str], str]) -> list[Facts]:
    group, _, version = document["groupVersion"].rpartition("/")
    level = next((level for level in ("alpha", "beta") if level in version), "stable")
    entries: dict[str, Facts] = {}
    for served in sorted(document["resources"], key=lambda resource: resource["name"].count("/")):
        plural, _, below = served["name"].partition("/")
        home = served.get("group", group), served.get("version", version)
        definition = kinds.get((*home, served["kind"]))
        named = {"definition": definition} if definition else {}
        if below:
            elsewhere = {"group": home[0], "version": home[1]} if home != (group, version) else {}
            # Some paths have nothing above them that could be read.
            above = entries.setdefault(plural, _entry(group, version, plural, level, {"kind": "", "singularName": "", "verbs": []} | {
                "namespaced": served["namespaced"]}))
            above["subresources"].append({"name": below, "kind": served["kind"], "verbs": served["verbs"]} | elsewhere | named)
            continue
        entry = entries[plural] = _entry(group, version, plural, level, served) | named
        if home != (group, version):
            entry["kindGroup"], entry["kindVersion"] = home
        if "storageVersionHash" in served:
            entry["storageVersionHash"] = served["storageVersionHash"]
        if "list" in served["verbs"]:
            entry["listKind"] = served["kind"] + "List"
            entry["listDefinition"] = kinds.get((group, version, served["kind"] + "List"))
    for entry in entries.values():
        entry["subresources"].sort(key=lambda below: below["name"])
    return list(entries.values())


def _entry(group: str, version: str, plural: str, level: str, served: Facts) -> Facts:
    return {"group": group, "version": version, "kind": served["kind"], "resource": plural, "singular": served["singularName"],
            "namespaced": served["namespaced"], "shortNames": served.get("shortNames", []), "categories": served.get("categories", []),
            "verbs": served["verbs"], "level": level, "subresources": []}

"""history/VERSION.json: how a release differs from the next one, as JSON merge patches of that release's tables."""
from typing import Any, NamedTuple

from . import document

Facts = dict[str, Any]


class Release(NamedTuple):
    types: dict[str, Facts]
    groups: list[Facts]
    resources: list[Facts]
    operations: Facts
    roles: dict[str, Facts]


def restricted(older: Release, newest: Release) -> Release:
    """An older release without the APIs that the newest has removed. All of them are disabled by default."""
    known = _by_name(newest.resources)
    resources = [resource for name, resource in _by_name(older.resources).items() if name in known]
    removed = _by_name(older.resources).keys() - known.keys()
    versions = {(resource["group"], resource["version"]) for resource in resources}
    groups = [group | {"versions": kept, "preferred": kept[0]} for group in older.groups
              if (kept := [version for version in group["versions"] if (group["name"], version) in versions])]
    operations = {owner: paths for owner, paths in older.operations["operations"].items() if " ".join(owner.split("/")[:3]) not in removed}
    names = older.types.keys() & newest.types.keys()
    todo = list(names)
    while todo:
        referenced = (_references(older.types[todo.pop()]) & older.types.keys()) - names
        names |= referenced
        todo += referenced
    types = {name: older.types[name] for name in names}
    return older._replace(types=types, groups=groups, resources=resources,
                          operations=older.operations | {"operations": operations})


def _references(value: Any) -> set[str]:
    if not isinstance(value, dict):
        return set()
    own = {value["ref"]} if isinstance(value.get("ref"), str) else set()
    return own.union(*map(_references, value.values()))


def _by_name(resources: list[Facts]) -> dict[str, Facts]:
    return {f"{resource['group']} {resource['version']} {resource['resource']}": {key: value for key, value in resource.items()
                                                                                  if key != "storageVersionHash"} for resource in resources}


def text(older: Release, newer: Release) -> str:
    return document.text({"types": _patch(newer.types, older.types), "groups": older.groups,
                          "resources": _patch(_by_name(newer.resources), _by_name(older.resources)),
                          "operations": _patch(newer.operations, older.operations), "roles": _patch(newer.roles, older.roles)},
                         {"operations": 2})


def _patch(source: Facts, target: Facts) -> Facts:
    patch: Facts = dict.fromkeys(source.keys() - target.keys())
    for key, value in target.items():
        if value != source.get(key):
            patch[key] = _patch(source[key], value) if isinstance(value, dict) and isinstance(source.get(key), dict) else value
    return patch

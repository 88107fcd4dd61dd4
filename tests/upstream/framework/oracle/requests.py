"""Makes requests from the schema: one field of a good object is changed, in one of the ways that clients have."""
import copy
import json
import random
from typing import Any, Iterator, NamedTuple

from .play import Json
from .schema import Resource, definitions
from .source import CONTENT
from .values import OF_ANOTHER_TYPE, Facts, each, fields_of, odd, usual

REMOVED = object()
OWN_OF_SERVER = {"metadata": {"managedFields", "creationTimestamp", "uid", "selfLink", "resourceVersion", "generation", "namespace"}}
# An API server connects to what these name.
NEVER = {("customresourcedefinitions", "conversion")}
# Subresources that take whole objects, and the part of them that they may change.
SUBRESOURCES = {"status": "status", "approval": "status", "resize": "spec", "ephemeralcontainers": "spec"}
OPERATIONS = ["create", "update", "update", "merge", "strategic", "json", "apply"]


class Change(NamedTuple):
    """What one request does: `value` goes to `path`, or what is there is removed."""
    resource: Resource
    base: str
    operation: str
    subresource: str
    path: tuple[str | int, ...]
    value: Any
    conditional: bool

    def place(self) -> str:
        """The path without indexes and keys of maps."""
        return ".".join(str(part) if isinstance(part, str) else "*" for part in self.path)


def change(resource: Resource, base: str, objects: dict[str, Json], rng: random.Random) -> Change:
    """A change of the object `base`, from the state that `objects` has of it."""
    operation = rng.choice(OPERATIONS)
    whole = {"type": "object", "ref": resource.definition}
    known = _unassigned(copy.deepcopy(objects[base])) if operation == "create" else objects[base]
    path, facts, old = _walk(resource, whole, known, rng)
    if rng.random() < 0.15 and (around := _list_around(known, path)):
        # An item twice, which sets and lists with keys forbid.
        items = _at(known, around)
        path, value = around, [*items, copy.deepcopy(rng.choice(items))]
    else:
        value = REMOVED if rng.random() < 0.2 else usual(facts, rng) if rng.random() < 0.3 else odd(facts, old, rng)
    subresource = "status" if path[0] == "status" and operation != "create" and "status" in resource.subresources else ""
    return Change(resource, base, operation, subresource, path, value, rng.random() < 0.7)


def every(resource: Resource, base: str, operation: str, subresource: str) -> Iterator[Change]:
    """A change for each field, also deep in objects that are not there, and for each value that it is tried with."""
    facts: Facts = {"type": "object", "ref": resource.definition}
    around: tuple[str | int, ...] = ()
    if subresource:
        part = SUBRESOURCES[subresource]
        facts, around = fields_of(facts)[part], (part,)
    for path, value in _places(resource, facts, around, frozenset()):
        yield Change(resource, base, operation, subresource, path, value, True)


def _places(resource: Resource, facts: Facts, around: tuple[str | int, ...], within: frozenset[str]) -> Iterator[tuple[tuple[str | int, ...], Any]]:
    for name, below in fields_of(facts).items():
        item = below.get("items", below)
        if name in ("apiVersion", "kind", "managedFields") or not around and name == "status" or (resource.plural, name) in NEVER:
            continue
        if name == "template" and item.get("ref", "").endswith("PodTemplateSpec") or item.get("ref") in within:
            continue  # what pods have is tried with pods
        path = (*around, name)
        yield path, None
        yield path, next(iter(OF_ANOTHER_TYPE[below["type"]]), None)
        if below["type"] == "array":
            yield from ((path, value) for value in ([], [None]))
        if "ref" in item:
            yield from ((path, value) for value in ([[{}], [{}, {}]] if below["type"] == "array" else [{}]))
            deeper = (*path, 0) if below["type"] == "array" else path
            yield from _places(resource, item, deeper, within | {item["ref"]})
        elif below["type"] == "array":
            yield from ((path, [value]) for value in each(item))
            yield path, ["a", "a"]
        else:
            yield from ((path, value) for value in each(below))


def _list_around(value: Any, path: tuple[str | int, ...]) -> tuple[str | int, ...]:
    """The innermost list with items that the path leads to or through, or nothing."""
    for length in range(len(path), 0, -1):
        items = _at(value, path[:length])
        if isinstance(items, list) and items:
            return path[:length]
    return ()


def _at(value: Any, path: tuple[str | int, ...]) -> Any:
    for step in path:
        if isinstance(value, dict):
            value = value.get(step)
        elif isinstance(value, list) and isinstance(step, int) and step < len(value):
            value = value[step]
        else:
            return None
    return value


def _walk(resource: Resource, facts: Facts, value: Any, rng: random.Random) -> tuple[tuple[str | int, ...], Facts, Any]:
    """Goes down from the root to some field, rather through what the object has than through what it has not."""
    path: list[str | int] = []
    while True:
        fields = {name: below for name, below in fields_of(facts).items() if name not in ("apiVersion", "kind", "managedFields")
                  and (resource.plural, name) not in NEVER}
        if fields:
            present = [name for name in fields if isinstance(value, dict) and name in value]
            names = present if present and rng.random() < 0.6 else list(fields)
            if not path:
                names = [name for name in names if name != "metadata" or rng.random() < 0.2] or names
            step: str | int = rng.choice(names)
            facts, value = fields[str(step)], value.get(step) if isinstance(value, dict) else None
        elif facts["type"] == "array" and "items" in facts:
            step = rng.randrange(len(value)) if value and isinstance(value, list) else 0
            facts, value = facts["items"], value[step] if value and isinstance(value, list) else None
        elif facts["type"] == "map" and value:
            step = rng.choice(sorted(value))
            facts, value = facts["values"], value[step]
        else:
            return tuple(path), facts, value
        path.append(step)
        below = facts["type"] in ("array", "object", "map")
        if not below or len(path) > 1 and rng.random() < 0.25 or len(path) > 12:
            return tuple(path), facts, value


def changed(value: Any, path: tuple[str | int, ...], new: Any) -> Any:
    """`value` with `new` at `path`; what is missing on the way is made."""
    if not path:
        return new
    step, rest = path[0], path[1:]
    if isinstance(step, int):
        items = list(value) if isinstance(value, list) else []
        below = changed(items[step] if step < len(items) else None, rest, new)
        items[step:step + 1] = [] if below is REMOVED else [below]
        return items
    entries = dict(value) if isinstance(value, dict) else {}
    below = changed(entries.get(step), rest, new)
    if below is REMOVED:
        entries.pop(step, None)
    else:
        entries[step] = below
    return entries


def leaves_empty(change: Change, stored: Json) -> bool:
    """Whether the change makes a list or map empty, or adds an empty one."""
    around = changed(stored, change.path, change.value)
    for step in change.path[:-1]:
        around = around[step]
    return around in ([], {}) or _has_empty(change.value)


def _has_empty(value: Any) -> bool:
    if isinstance(value, (dict, list)):
        return not value or any(map(_has_empty, value.values() if isinstance(value, dict) else value))
    return False


def bare(stored: Json) -> Json:
    """An object as a client would send it."""
    result = copy.deepcopy(stored)
    for field in OWN_OF_SERVER["metadata"]:
        result["metadata"].pop(field, None)
    return result


def request(change: Change, stored: Json, namespace: str) -> tuple[str, str, dict[str, str], bytes]:
    """Method, target, headers and body. `stored` is the object as the server that is asked has it."""
    query = "?dryRun=All"
    path = change.resource.path(namespace)
    headers = {"Accept": "application/json", "User-Agent": "second", "Content-Type": CONTENT.get(change.operation, "application/json")}
    named = "/".join(filter(None, [path, stored["metadata"]["name"], change.subresource]))
    match change.operation:
        case "create":
            body = bare(stored)
            body.pop("status", None)
            body["metadata"]["name"] += "-new"
            body = _unassigned(body)
            return "POST", path + query, headers, _bytes(changed(body, change.path, change.value))
        case "update":
            body = copy.deepcopy(stored)
            if not change.conditional:
                del body["metadata"]["resourceVersion"]
            return "PUT", named + query, headers, _bytes(changed(body, change.path, change.value))
        case "json":
            operation = _json_patch(stored, change)
            return "PATCH", named + query, headers, _bytes(operation)
        case "apply":
            body = {key: stored[key] for key in ("apiVersion", "kind")} | {"metadata": {"name": stored["metadata"]["name"]}}
            body = changed(body, change.path, None if change.value is REMOVED else change.value)
            force = "&force=true" if change.conditional else ""
            return "PATCH", named + query + "&fieldManager=second" + force, headers, _bytes(body)
    # Lists are whole in a merge patch. In a strategic one they are sent with the keys that their items have.
    cut = next((place for place, step in enumerate(change.path) if isinstance(step, int)), len(change.path))
    if cut < len(change.path):
        new = changed(stored, change.path, change.value)
        for step in change.path[:cut]:
            new = new[step]
    else:
        new = None if change.value is REMOVED else change.value
    return "PATCH", named + query, headers, _bytes(changed({}, change.path[:cut], new))


def _json_patch(stored: Json, change: Change) -> list[Json]:
    """Adds below what is there: a JSON patch makes no parents."""
    at: Any = stored
    depth = 0
    for step in change.path[:-1]:
        if isinstance(at, dict) and step in at or isinstance(at, list) and isinstance(step, int) and step < len(at):
            at = at[step]
            depth += 1
        else:
            break
    target = "/" + "/".join(str(step).replace("~", "~0").replace("/", "~1") for step in change.path[:depth + 1])
    if change.value is REMOVED:
        return [{"op": "remove", "path": target}]
    return [{"op": "add", "path": target, "value": changed(None, change.path[depth + 1:], change.value)}]


def _unassigned(body: Json) -> Json:
    """Without what a server gives to one object alone."""
    spec = body.get("spec")
    if body["kind"] == "Service" and spec:
        for field in ("clusterIP", "clusterIPs", "healthCheckNodePort"):
            if spec.get(field) != "None" and spec.get(field) != ["None"]:
                spec.pop(field, None)
        for port in spec.get("ports", []):
            port.pop("nodePort", None)
    return body


def _bytes(body: Any) -> bytes:
    return json.dumps(body).encode()

"""operations.json: paths, methods, parameters and media types."""
import json
from typing import Any

from .shapes import reference

Facts = dict[str, Any]
METHODS = ("get", "head", "post", "put", "patch", "delete", "options")


class _Ids:
    """Gives equal values one short name."""

    def __init__(self, prefix: str) -> None:
        self._prefix = prefix
        self._names: dict[str, str] = {}
        self.values: Facts = {}

    def of(self, value: Any) -> str:
        name = self._names.setdefault(json.dumps(value), f"{self._prefix}{len(self._names) + 1}")
        self.values[name] = value
        return name


def read(swagger: Facts, newest: Facts | None) -> Facts:
    """`newest` is the table of the newest release, whose short names an older release shares."""
    media, queries = _Ids("m"), _Ids("q")
    for ids, key in ((media, "media"), (queries, "queries")):
        for value in newest[key].values() if newest else ():
            ids.of(value)
    parameters: Facts = {"query": {}, "path": {}}
    operations: Facts = {}
    other: Facts = {}
    for path, item in sorted(swagger["paths"].items()):
        methods = {}
        for method in METHODS:
            if method in item:
                sent = [swagger["parameters"][reference(one)] if "$ref" in one else one
                        for one in item.get("parameters", []) + item[method].get("parameters", [])]
                methods[method.upper()] = _operation(item[method], sent, parameters, media, queries)
        owner = _owner(path)
        if owner and any("action" in operation for operation in methods.values()):
            operations.setdefault(owner, {})[path] = methods
        else:
            other[path] = methods
    return {"media": media.values, "queries": queries.values, "parameters": parameters, "operations": operations, "other": other,
            "extensions": _extensions(swagger["definitions"])}


def _extensions(definitions: Facts) -> Facts:
    """The keywords of types and fields that only clients use."""
    unions, map_type = "x-kubernetes-unions", "x-kubernetes-map-type"
    return {name: {unions: schema[unions]} for name, schema in definitions.items() if unions in schema} | {
        f"{name}/{key}": {map_type: "granular"} for name, schema in definitions.items()
        for key, field in schema.get("properties", {}).items() if field.get(map_type) == "granular"}


def _operation(operation: Facts, sent: list[Facts], parameters: Facts, media: _Ids, queries: _Ids) -> Facts:
    facts: Facts = {}
    for parameter in sent:
        if parameter["in"] == "body":
            facts["body"] = _named(parameter["schema"], "any")
            if parameter.get("required"):
                facts["bodyRequired"] = True
        else:
            parameters[parameter["in"]][parameter["name"]] = {"type": parameter["type"]}
    query = sorted({parameter["name"] for parameter in sent if parameter["in"] == "query"})
    if query:
        facts["query"] = queries.of(query)
    facts |= {key: media.of(operation[key]) for key in ("consumes", "produces") if operation.get(key)}
    if "x-kubernetes-action" in operation:
        facts["action"] = operation["x-kubernetes-action"]
    if kind := operation.get("x-kubernetes-group-version-kind"):
        facts["kind"] = "/".join(filter(None, (kind["group"], kind["version"], kind["kind"])))
    facts["responses"] = {code: _named(answer.get("schema", {}), "none") for code, answer in operation["responses"].items()}
    return facts


def _named(schema: Facts, otherwise: str) -> str:
    return reference(schema) or schema.get("type", otherwise)


def _owner(path: str) -> str | None:
    """v1/pods/log or apps/v1/deployments/scale for the paths of a resource."""
    start, *parts = path.strip("/").split("/")
    length = {"api": 1, "apis": 2}.get(start, 0)
    if not length or len(parts) <= length:
        return None
    rest = parts[length:]
    if rest[0] == "watch":
        rest = rest[1:]
    if rest[:2] == ["namespaces", "{namespace}"] and len(rest) > 2:
        rest = rest[2:]
    return "/".join(parts[:length] + [part for part in rest if not part.startswith("{")])

"""types.json: the fields of all objects, in JSON and in protobuf."""
import json
from pathlib import Path
from typing import Any, NamedTuple

from . import gostructs, shapes
from .protobuf import Message, definition_of

Facts = dict[str, Any]

# Packages and types that are wanted besides those that are served.
PACKAGES = {"io.k8s.apimachinery.pkg.apis.meta.v1", "io.k8s.apimachinery.pkg.apis.meta.v1beta1", "io.k8s.apimachinery.pkg.runtime",
            "io.k8s.apimachinery.pkg.util.intstr", "io.k8s.apimachinery.pkg.api.resource", "io.k8s.apimachinery.pkg.version",
            "io.k8s.api.admission.v1", "io.k8s.api.admission.v1beta1", "io.k8s.api.apidiscovery.v2", "io.k8s.api.apidiscovery.v2beta1",
            "io.k8s.api.imagepolicy.v1alpha1"}
TYPES = {"io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1beta1.ConversionReview"}
FLAGS = {"x-kubernetes-patch-strategy": "patchStrategy", "x-kubernetes-patch-merge-key": "patchMergeKey",
         "x-kubernetes-list-type": "listType", "x-kubernetes-list-map-keys": "listMapKeys", "x-kubernetes-map-type": "mapType"}


class Link(NamedTuple):
    """How the JSON field of a struct reaches its protobuf field: through inlined messages."""
    via: tuple[str, ...]
    proto: str
    go: gostructs.Field | None


class Links(NamedTuple):
    fields: dict[str, Link]
    inlined: dict[tuple[str, ...], tuple[str, str]]
    type_meta: bool


class Builder:
    def __init__(self, swagger: dict[str, Any], v3: dict[str, Any], schemas: dict[str, Any], messages: dict[str, Message],
                 packages: dict[str, Path]) -> None:
        """`v3` are the schemas of the OpenAPI v3 documents, which alone have defaults; `schemas` those of the Go file."""
        self._swagger, self._v3, self._schemas, self._messages = swagger, v3, schemas, messages
        self._full = {message.definition: full for full, message in messages.items()}
        self._go = {package: gostructs.read(directory) for package, directory in packages.items()}
        for package in self._go.values():
            for name, (path, target) in package.aliases.items():
                source = self._go.get(path.replace("/", ".").replace("-", "_"))
                if source and target in source.structs:
                    package.structs.setdefault(name, source.structs[target])

    def build(self) -> dict[str, Facts]:
        return {name: self._type(name) for name in self._selected()}

    def _selected(self) -> list[str]:
        """The types of all served packages, and what their messages refer to."""
        served = {name.rsplit(".", 1)[0] for name in self._swagger} | PACKAGES
        known = self._swagger.keys() | self._full.keys() | self._schemas.keys()
        names = {name for name in known if name.rsplit(".", 1)[0] in served} | TYPES
        todo = list(names)
        while todo:
            full = self._full.get(todo.pop())
            for field in self._messages[full].fields.values() if full else ():
                definition = self._messages[field["message"]].definition if "message" in field else None
                if definition and definition not in names:
                    names.add(definition)
                    todo.append(definition)
        return sorted(names)

    def _type(self, name: str) -> Facts:
        schema, full = self._swagger.get(name) or self._schemas.get(name), self._full.get(name)
        facts: Facts = {} if name in self._swagger else {"notInSwagger": True}
        if full:
            facts["proto"] = full
        if kinds := (schema or {}).get("x-kubernetes-group-version-kind") or self._registered(name):
            facts["gvk"] = sorted(kinds, key=lambda kind: (kind["group"], kind["version"], kind["kind"]))
        for key, short in (("x-kubernetes-unions", "union"), ("x-kubernetes-map-type", "mapType")):
            if (schema or {}).get(key):
                facts[short] = schema[key]
        if known := shapes.special(name):
            return facts | {"special": self._special(name, known), "fields": {}}
        links = self._links(full) if full else Links({}, {}, any(field.inline and field.go == "TypeMeta" for field in self._struct(name)))
        if full:
            reached = {link.via[0] if link.via else link.proto for link in links.fields.values()} | {path[0] for path in links.inlined}
            if only := self._messages[full].fields.keys() - reached:
                facts["protoOnly"] = {proto: self._number(full, proto) for proto in only}
        if links.inlined:
            facts["inline"] = {".".join(path): self._number(*owner) for path, owner in links.inlined.items()}
        if links.type_meta:
            facts["typeMeta"] = True
        return facts | {"fields": self._fields(name, schema, full, links)}

    def _special(self, name: str, known: tuple[str, str, Facts]) -> Facts:
        wire = self._full.get(name)
        if name in (shapes.META + "Time", shapes.META + "MicroTime"):
            wire = "k8s.io.apimachinery.pkg.apis.meta.v1.Timestamp"
        message = {"message": {proto: self._number(wire, proto) for proto in self._messages[wire].fields}} if wire else {}
        return known[2] | {"format": known[1]} | message

    def _links(self, full: str, via: tuple[str, ...] = ()) -> Links:
        message = self._messages[full]
        struct = self._go[message.package].structs.get(full.split(".")[-1])
        if struct is None:
            return Links({proto: Link(via, proto, None) for proto in message.fields}, {}, False)
        fields, inlined, type_meta = {}, {}, False
        for field in struct:
            proto = field.proto
            if proto is None and field.number is not None:
                proto = next((name for name, facts in message.fields.items() if facts["number"] == field.number), None)
            if field.inline and proto in message.fields:
                inlined[(*via, proto)] = full, proto
                below = self._links(message.fields[proto]["message"], (*via, proto))
                fields |= below.fields
                inlined |= below.inlined
            elif field.inline:
                type_meta |= field.go == "TypeMeta" and proto is None
            elif proto in message.fields and field.json not in ("", "-"):
                fields[field.json] = Link(via, proto, field)
        return Links(fields, inlined, type_meta)

    def _number(self, full: str, proto: str, via: tuple[str, ...] = ()) -> Facts:
        return self._messages[full].fields[proto] | ({"via": list(via)} if via else {})

    def _owner(self, full: str, via: tuple[str, ...]) -> str:
        for step in via:
            full = self._messages[full].fields[step]["message"]
        return full

    def _struct(self, name: str) -> list[gostructs.Field]:
        package, type_name = name.rsplit(".", 1)
        return next((go.structs.get(type_name, []) for proto, go in self._go.items() if definition_of(proto) == package), [])

    def _registered(self, name: str) -> list[Facts] | None:
        """The kind of a type that swagger.json does not have."""
        full = self._full.get(name)
        package = self._messages[full].package if full else next(
            (proto for proto in self._go if definition_of(proto) == name.rsplit(".", 1)[0]), None)
        kind = name.rsplit(".", 1)[1]
        if package is None or name in self._swagger or self._go[package].group is None or kind not in self._go[package].kinds:
            return None
        return [{"group": self._go[package].group, "version": package.rsplit(".", 1)[1], "kind": kind}]

    def _fields(self, name: str, schema: Facts | None, full: str | None, links: Links) -> dict[str, Facts]:
        if schema is not None:
            required = set(schema.get("required", []))
            fields = {key: self._property(name, key, below, key in required) for key, below in schema.get("properties", {}).items()}
        else:
            fields = {key: shapes.of_message_field(self._messages[self._owner(full or "", link.via)].fields[link.proto], self._messages)
                      for key, link in links.fields.items()}
            if links.type_meta:
                fields |= {"apiVersion": {"type": "string"}, "kind": {"type": "string"}}
        struct = {} if full else {field.json: field for field in self._struct(name) if not field.inline}
        for key, facts in fields.items():
            go, link = struct.get(key), links.fields.get(key)
            if link and full:
                go = link.go
                facts["proto"] = self._number(self._owner(full, link.via), link.proto, link.via)
                message = facts["proto"].get("message")
                if message and self._messages[message].definition == shapes.META + "Duration" and facts["type"] == "string":
                    facts |= {"format": "go-duration", "ref": self._messages[message].definition}
            facts |= {flag: True for flag in ("omitempty", "omitzero", "pointer") if go and getattr(go, flag)}
            if go and go.gates:
                facts["gate"] = go.gates[0]
            if links.type_meta and key in ("apiVersion", "kind") and not link:
                facts["omitempty"] = True
        return fields

    def _property(self, name: str, key: str, schema: Facts, required: bool) -> Facts:
        facts = shapes.of_schema(schema) | {short: schema[flag] for flag, short in FLAGS.items() if flag in schema}
        if required:
            facts["required"] = True
        annotated = self._schemas.get(name, {}).get("properties", {}).get(key, {})
        source = self._v3[name]["properties"][key] if name in self._v3 else annotated
        if "default" in source:
            facts["default"] = source["default"]
        for place, below in ((facts, annotated), (facts.get("items"), annotated.get("items", {})),
                             (facts.get("values"), annotated.get("additionalProperties", {}))):
            if below.get("enum") and place is not None:
                place["enum"] = below["enum"]
        return facts


def text(version: str, types: dict[str, Facts]) -> str:
    """A line for each field, and for each other fact of a type."""
    blocks = []
    for name, facts in sorted(types.items()):
        lines = []
        for key, value in sorted(facts.items()):
            if key == "fields" and value:
                fields = [f"    {json.dumps(field)}:{compact(value[field])}" for field in sorted(value)]
                lines.append('   "fields":{\n' + ",\n".join(fields) + "\n   }")
            else:
                lines.append(f"   {json.dumps(key)}:{compact(value)}")
        blocks.append(f"  {json.dumps(name)}:{{\n" + ",\n".join(lines) + "\n  }")
    return '{\n "types":{\n' + ",\n".join(blocks) + f'\n }},\n "version":{json.dumps(version)}\n}}\n'


def compact(value: Any) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)

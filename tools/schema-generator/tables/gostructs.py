"""What the Go structs say about JSON: names, what is left out when empty, pointers, embedded structs."""
import re
from pathlib import Path
from typing import NamedTuple

FIELD = re.compile(r"((?:^\t//.*\n)*)^\t(?:(\w+)\s+)?(\*?[\w.\[\]*]+(?:\{\})?)\s+`([^`]*)`", re.M)


class Field(NamedTuple):
    go: str
    json: str
    inline: bool
    omitempty: bool
    omitzero: bool
    pointer: bool
    proto: str | None
    number: int | None
    gates: list[str]


class Package(NamedTuple):
    structs: dict[str, list[Field]]
    group: str | None
    kinds: set[str]
    aliases: dict[str, tuple[str, str]]  # of `type Name other.Type`: the import path and the type


def read(directory: Path) -> Package:
    package = Package({}, None, set(), {})
    for path in sorted(directory.glob("*.go")):
        if path.name.endswith(("_test.go", ".pb.go")) or path.name.startswith("zz_"):
            continue
        text = path.read_text()
        for name in re.findall(r"^type (\w+) struct ?\{ ?\}", text, re.M):
            package.structs[name] = []
        imports = dict(re.findall(r'^\t(\w+) "([^"]+)"', text, re.M))
        for name, alias, target in re.findall(r"^type (\w+) (\w+)\.(\w+)$", text, re.M):
            if alias in imports:
                package.aliases[name] = imports[alias], target
        for name, body in re.findall(r"^type (\w+) struct \{\n(.*?)^\}", text, re.M | re.S):
            package.structs[name] = [_field(*found) for found in FIELD.findall(body)]
        if path.name == "register.go":
            if group := re.search(r'GroupName\s*=\s*"([^"]*)"', text):
                package = package._replace(group=group[1])
            for block in re.findall(r"AddKnownTypes\(\s*SchemeGroupVersion,(.*?)\n?\t?\)\n", text, re.S):
                package.kinds.update(re.findall(r"&(\w+)\{\}", block))
    return package


def _field(comment: str, name: str, go_type: str, tags: str) -> Field:
    json_tag = re.search(r'json:"([^"]*)"', tags)
    proto_tag = re.search(r'protobuf:"([^"]*)"', tags)
    json_name, *options = (json_tag[1] if json_tag else name).split(",")
    proto_name = re.search(r"name=(\w+)", proto_tag[1]) if proto_tag else None
    number = re.match(r"\w+,(\d+)", proto_tag[1]) if proto_tag else None
    return Field(go=name or go_type.lstrip("*").split(".")[-1], json=json_name,
                 inline="inline" in options or not name and not json_name,
                 omitempty="omitempty" in options, omitzero="omitzero" in options, pointer=go_type.startswith("*"),
                 proto=proto_name[1] if proto_name else None, number=int(number[1]) if number else None,
                 gates=[gate for marker in re.findall(r"\+featureGate=(\S+)", comment) for gate in marker.split(",")])

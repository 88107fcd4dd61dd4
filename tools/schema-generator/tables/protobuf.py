"""Messages and their numbers, from the generated.proto files."""
import re
import sys
from pathlib import Path
from typing import Any, Iterable, NamedTuple

SCALARS = {"string", "int32", "int64", "bool", "bytes", "double", "float", "uint32", "uint64"}
FIELD = re.compile(r"(optional|repeated) ([\w.]+) (\w+) = (\d+);")
MAP = re.compile(r"map<(\w+), ([\w.]+)> (\w+) = (\d+);")


class Message(NamedTuple):
    definition: str
    package: str
    fields: dict[str, dict[str, Any]]


def definition_of(package: str, name: str = "") -> str:
    """The OpenAPI definition of a Go or protobuf name: k8s.io/api/core/v1 and Pod give io.k8s.api.core.v1.Pod."""
    parts = package.replace("/", ".").split(".")[2:]
    return ".".join(["io", "k8s", *(part.replace("_", "-") for part in parts), *([name] if name else [])])


def read(modules: Iterable[Path]) -> tuple[dict[str, Message], dict[str, Path]]:
    """All messages by their full names, and where the Go files of each package are."""
    messages: dict[str, Message] = {}
    packages: dict[str, Path] = {}
    for module in modules:
        for path in sorted(module.rglob("generated.proto")):
            _read_file(path, messages, packages)
    for message in messages.values():
        for field in message.fields.values():
            slot = "value" if field["type"] == "map" else "type"
            if field[slot] not in SCALARS:
                field["message"] = _resolve(field[slot], message.package, messages)
                field[slot] = "message"
    return messages, packages


def _read_file(path: Path, messages: dict[str, Message], packages: dict[str, Path]) -> None:
    package, fields = "", {}
    text = re.sub(r"/\*.*?\*/", "", path.read_text(), flags=re.S)
    for line in (line.split("//")[0].strip() for line in text.splitlines()):
        if found := re.fullmatch(r"package ([\w.]+);", line):
            package = found[1]
            packages[package] = path.parent
        elif found := re.fullmatch(r"message (\w+) \{", line):
            fields = {}
            messages[f"{package}.{found[1]}"] = Message(definition_of(package, found[1]), package, fields)
        elif found := FIELD.fullmatch(line):
            fields[found[3]] = {"label": found[1], "type": found[2], "number": int(found[4])}
        elif found := MAP.fullmatch(line):
            fields[found[3]] = {"label": "map", "type": "map", "key": found[1], "value": found[2], "number": int(found[4])}
        elif line and line != "}" and not line.startswith(("syntax", "import", "option ")):
            sys.exit(f"{path}: no such line is known: {line}")


def _resolve(name: str, package: str, messages: dict[str, Message]) -> str:
    """The full name of a message that a package calls `name`."""
    if name.startswith("."):
        return name[1:]
    scope = package.split(".")
    for length in range(len(scope), -1, -1):
        full = ".".join([*scope[:length], name])
        if full in messages:
            return full
    sys.exit(f"{package} refers to {name}, which is in no file")

"""Schemas from the generated Go file: it has enums and types that the published OpenAPI documents leave out."""
import ast
import re
from pathlib import Path
from typing import Any, Callable

from .protobuf import definition_of

TOKEN = re.compile(r'\s*(?:("(?:\\.|[^"\\])*")|(`[^`]*`)|(-?\d[\d.]*)|([A-Za-z_][\w.]*)|(.))', re.S)
CONSTANTS = {"true": True, "false": False, "nil": None}


class _Literal:
    """Reads a composite literal of Go into dictionaries, lists and scalars."""

    def __init__(self, text: str) -> None:
        self._tokens = [found.groups() for found in TOKEN.finditer(text.strip())]
        self._at = 0

    def _peek(self) -> str:
        return next((part for part in self._tokens[self._at] if part is not None), "") if self._at < len(self._tokens) else ""

    def _take(self, expected: str = "") -> str:
        token = self._peek()
        if expected and token != expected:
            raise ValueError(f"{expected} was expected, not {token}")
        self._at += 1
        return token

    def _type(self) -> bool:
        """Goes past a type; true for a list."""
        if self._peek() == "[":
            self._take("[")
            self._take("]")
            self._type()
            return True
        if self._peek() == "map":
            self._take()
            self._take("[")
            self._type()
            self._take("]")
        if self._peek() == "[":
            self._type()
        elif self._take() == "interface":
            self._take("{")
            self._take("}")
        return False

    def value(self) -> Any:
        text, raw, number, name, other = self._tokens[self._at]
        if other == "{":
            return self._body(False)
        if other == "[" or name == "map":
            return self._body(self._type())
        self._take()
        if other in ("&", "*"):
            return self.value()
        if raw is not None:
            return raw[1:-1]
        if text is not None or number is not None:
            return ast.literal_eval(text or number)
        return CONSTANTS[name] if name in CONSTANTS else self._named(name)

    def _named(self, name: str) -> dict[str, Any]:
        """A struct, a call, or a chain of these."""
        node: dict[str, Any] = {"_name": name}
        while self._peek() in ("{", "(", "."):
            if self._peek() == "{":
                node = dict(self._body(False), _name=name)
            elif self._peek() == "(":
                self._take()
                arguments = []
                while self._peek() != ")":
                    arguments.append(self.value())
                    self._comma()
                self._take(")")
                node = {"_call": node, "arguments": arguments}
            else:
                self._take(".")
                node = {"_method": self._take(), "of": node}
        return node

    def _comma(self) -> None:
        if self._peek() == ",":
            self._take()

    def _body(self, is_list: bool) -> Any:
        self._take("{")
        items, pairs = [], {}
        while self._peek() != "}":
            item = self.value()
            if self._peek() == ":":
                self._take()
                pairs[item["_name"] if isinstance(item, dict) else item] = self.value()
            else:
                items.append(item)
            self._comma()
        self._take("}")
        return items if is_list or items else pairs


def read(path: Path, wanted: Callable[[str], bool]) -> dict[str, Any]:
    """Schemas in the form of swagger.json, for the packages that are wanted."""
    text = re.sub(r'^\s*Description:\s+".*"\s*,\n', "", path.read_text(), flags=re.M)
    imports = dict(re.findall(r'^\t(\w+) "([^"]+)"$', text, re.M))
    imports |= {name.split("/")[-1]: name for name in re.findall(r'^\t"([^"]+)"$', text, re.M)}
    functions = dict(re.findall(r"^func (schema_\w+)\(.*?\{\n\treturn (.*?)^\}", text, re.M | re.S))
    schemas = {}
    models = [(imports[alias], name, function)
              for alias, name, function in re.findall(r"^\t\t(\w+)\.(\w+)\{\}\.OpenAPIModelName\(\):\s+(\w+)\(ref\)", text, re.M)]
    # Before 1.35, a model is named by its import path.
    models += re.findall(r'^\t\t"(\S+)\.(\w+)":\s+(\w+)\(ref\)', text, re.M)
    for package, name, function in models:
        if wanted(definition_of(package)):
            node = _Literal(functions[function]).value()
            if "_call" in node:  # one schema for each version of OpenAPI
                node = node["arguments"][-1]
            schemas[definition_of(package, name)] = _schema(node["Schema"], imports)
    return schemas


def _schema(node: dict[str, Any], imports: dict[str, str]) -> dict[str, Any]:
    facts = node.get("SchemaProps", {})
    schema = dict(node.get("VendorExtensible", {}).get("Extensions", {}))
    if isinstance(facts.get("Type"), list) and facts["Type"]:
        schema["type"] = facts["Type"][0]
    if isinstance(facts.get("Format"), str) and facts["Format"]:
        schema["format"] = facts["Format"]
    schema |= {key.lower(): facts[key] for key in ("Default", "Enum", "Required") if key in facts}
    if "Ref" in facts:
        target = facts["Ref"]["arguments"][0]
        while not isinstance(target, str) and "_name" not in target:
            target = target.get("of") or target["_call"]
        package, name = (target if isinstance(target, str) else target["_name"]).rsplit(".", 1)
        schema["$ref"] = "#/definitions/" + definition_of(imports.get(package, package), name)
    if "Properties" in facts:
        schema["properties"] = {name: _schema(below, imports) for name, below in facts["Properties"].items()}
    if "Items" in facts:
        schema["items"] = _schema(facts["Items"]["Schema"], imports)
    if "AdditionalProperties" in facts:
        below = facts["AdditionalProperties"].get("Schema")
        schema["additionalProperties"] = _schema(below, imports) if below else {}
    return schema

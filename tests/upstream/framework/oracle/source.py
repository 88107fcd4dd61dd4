"""Reads cases as people write them. See README.md beside the recordings for the format."""
import json
import re
from typing import Any, Iterator, NamedTuple

from .play import Json
from .schema import Resource, resource

METHODS = {"create": "POST", "update": "PUT", "get": "GET", "delete": "DELETE",
           "json": "PATCH", "merge": "PATCH", "strategic": "PATCH", "apply": "PATCH"}
CONTENT = {"json": "application/json-patch+json", "merge": "application/merge-patch+json",
           "strategic": "application/strategic-merge-patch+json", "apply": "application/apply-patch+yaml"}
TOKEN = re.compile(r'\s*("(?:[^"\\]|\\.)*"|[{}\[\],]|:(?=\s)|(?:[^\s{}\[\],":]|:(?=\S))(?:[^{}\[\],:]|:(?=\S))*)')


def value(text: str) -> Any:
    """A value in YAML's flow style: JSON whose texts need no quotes."""
    tokens = TOKEN.findall(text)
    if "".join("".join(tokens).split()) != "".join(text.split()):
        raise ValueError(f"cannot be read: {text}")
    tokens.reverse()
    result = _value(tokens)
    if tokens:
        raise ValueError(f"there is more after the value: {text}")
    return result


def _value(tokens: list[str]) -> Any:
    token = tokens.pop().strip()
    if token == "[":
        items = []
        while tokens[-1] != "]":
            items.append(_value(tokens))
            _comma(tokens, "]")
        tokens.pop()
        return items
    if token == "{":
        entries = {}
        while tokens[-1] != "}":
            key = _text(tokens.pop().strip())
            if tokens.pop() != ":":
                raise ValueError(f"no value after {key}")
            entries[key] = _value(tokens)
            _comma(tokens, "}")
        tokens.pop()
        return entries
    if re.fullmatch(r'".*"|true|false|null|-?\d+(\.\d+)?([eE][-+]?\d+)?', token, re.DOTALL):
        return json.loads(token)
    return token


def _comma(tokens: list[str], end: str) -> None:
    if tokens[-1] != end and tokens.pop() != ",":
        raise ValueError(f"neither a comma nor {end}")


def _text(token: str) -> str:
    return json.loads(token) if token.startswith('"') else token


def merged(value: Any, patch: Any) -> Any:
    """As a JSON merge patch does it (RFC 7396)."""
    if not isinstance(patch, dict):
        return patch
    result = dict(value) if isinstance(value, dict) else {}
    for key, change in patch.items():
        if change is None:
            result.pop(key, None)
        else:
            result[key] = merged(result.get(key), change)
    return result


def _with(value: Any, more: Any) -> Any:
    """The value with what a body says, nulls included: they are sent."""
    if not isinstance(value, dict) or not isinstance(more, dict):
        return more
    return value | {key: _with(value.get(key), entry) for key, entry in more.items()}


class _Case:
    """Puts the steps of one case together."""

    def __init__(self, head: str) -> None:
        name, *options = head.split()
        self.namespace = "golden-" + name
        self.json: Json = {"name": name, "namespace": self.namespace, "steps": []} | {option: True for option in options}
        self._sent: dict[str, Json] = {}
        self._identity: dict[str, str] = {}

    def step(self, text: str) -> None:
        if text == "upgrade":
            self.json["steps"].append({"upgrade": True})
            return
        verb, target, body = (text.split(None, 2) + [""])[:3]
        if verb == "as":
            self._identity = {} if target == "admin" else {"Impersonate-User": target} | ({"Impersonate-Group": body} if body else {})
            return
        if verb == "with":
            self.json["steps"][-1] = _with(self.json["steps"][-1], value(f"{target} {body}"))
            return
        if verb == "await":
            # Custom resources are served a little after their definition was taken.
            self.json["steps"].append({"method": "GET", "path": resource(target).path(self.namespace), "poll": {"code": 200}, "ignoreBody": True})
            return
        if verb not in METHODS:
            raise ValueError(f"no such verb: {verb}")
        target, _, query = target.partition("?")
        step: Json = {"method": METHODS[verb], "path": target}
        parameters = dict(pair.split("=", 1) for pair in query.split("&") if pair)
        if verb == "apply":
            parameters.setdefault("fieldManager", "golden")
        if parameters:
            step["query"] = parameters
        if headers := self._identity | ({"Content-Type": CONTENT[verb]} if verb in CONTENT else {}):
            step["headers"] = headers
        if target.startswith("/"):
            self.json["steps"].append(step | ({"body": value(body)} if body else {}))
            return
        name, *rest = target.split("/")
        known = resource(name)
        path = known.path(self.namespace, *rest)
        if body:
            step["body"] = self._body(verb, known, path, rest, value(body))
        step["path"] = path.rsplit("/", 1)[0] if verb == "create" and len(rest) == 1 else path
        self.json["steps"].append(step)

    def _body(self, verb: str, known: Resource, path: str, rest: list[str], body: Any) -> Any:
        """A patch as it is; of a whole object `apiVersion`, `kind` and its name are filled in, and for an update all that was sent before."""
        if verb in ("json", "merge", "strategic", "delete") or len(rest) > 1 and verb == "create":
            return body
        whole = {"apiVersion": known.api_version, "kind": known.kind, "metadata": {"name": rest[0]}} if rest else {}
        if verb == "update":
            whole = merged(whole, self._sent.get("/".join(path.split("/")[:path.count("/") + 2 - len(rest)]), {}))
        whole = merged(whole, body) if verb == "update" else _with(whole, body)
        if verb in ("create", "update"):
            self._sent[path] = whole
        return whole


def cases(text: str) -> list[Json]:
    """The cases of a source: what is to be asked, without answers."""
    blocks: list[list[tuple[str, list[_Line]]]] = []  # of each `==` its own steps, and those of each `--`
    for line in _lines(text):
        mark, _, head = line.text.partition(" ")
        if mark == "==":
            blocks.append([(head, [])])
        elif mark == "--":
            name, *options = blocks[-1][0][0].split()
            blocks[-1].append((" ".join([f"{name}-{head}", *options]), []))
        else:
            blocks[-1][-1][1].append(line)
    found = []
    for (head, shared), *variants in blocks:
        found += [_case(name, shared + steps) for name, steps in variants] or [_case(head, shared)]
    return found


class _Line(NamedTuple):
    number: int
    text: str


def _lines(text: str) -> Iterator[_Line]:
    """Without comments; a line that begins with a space goes on with the one before."""
    whole: _Line | None = None
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        if whole and line[0].isspace():
            whole = _Line(whole.number, f"{whole.text} {line.strip()}")
            continue
        if whole:
            yield whole
        whole = _Line(number, line)
    if whole:
        yield whole


def _case(head: str, steps: list[_Line]) -> Json:
    case = _Case(head)
    for line in steps:
        try:
            case.step(line.text.replace("$case", case.json["name"]))
        except (ValueError, IndexError) as wrong:
            raise SystemExit(f"line {line.number}: {wrong}") from wrong
    return case.json

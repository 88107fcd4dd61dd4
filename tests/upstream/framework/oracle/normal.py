"""The normal form of answers: what differs from run to run becomes a placeholder, prose is dropped.

The same rules as the test class Normaliser has, which compares our answers with the recordings.
"""
import json
import re
from typing import Any

UUID = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)")
AGE = r"(?:\d+(?:ms|[smhdy]))+"
SENT_TIMES = "2001-"  # cases send times of this year only, and those are kept
SHORT_TEXT = 10
PROSE = {"message", "description"}
SOMETIMES_PROSE = {"reason", "error", "evaluationError", "kubernetes.io/limit-ranger"}
UNSTABLE_HEADERS = {"etag", "date", "last-modified", "content-length", "warning"}


def canonical(value: Any) -> str:
    return json.dumps(value, sort_keys=True)


def header(name: str, value: str | None) -> str | None:
    if value is None:
        return None
    return "<present>" if name.lower() in UNSTABLE_HEADERS or UUID.fullmatch(value) else value


class Normaliser:
    """For the answers of one case. With `relations`, equal versions and uids stay equal and others differ."""

    def __init__(self, relations: bool = False, managed_fields: bool = False) -> None:
        self._relations = relations
        self._managed_fields = managed_fields
        self._versions: dict[str, int] = {}
        self._uids: dict[str, int] = {}
        self.generate_name = ""  # of the request that is being answered

    def body(self, content_type: str, data: bytes, list_version: bool = False) -> Any:
        """The body's normal form, None for an empty one."""
        if not data:
            return None
        if "json" in content_type:
            try:
                return self.value(json.loads(data), list_version)
            except ValueError:
                return "<not json>"
        if content_type.startswith("text/plain"):
            text = data.decode(errors="replace").strip()
            return text if len(text) <= SHORT_TEXT else "<text>"
        return "<bytes>"

    def events(self, data: bytes, list_version: bool, bookmarks: bool) -> list[Any]:
        """The events of a watch; of bookmarks only the one after the initial events, unless all are wanted."""
        events: list[Any] = []
        for line in filter(bytes.strip, data.split(b"\n")):
            try:
                event = json.loads(line)
            except ValueError:
                events.append("<not json>")
                continue
            if event.get("type") != "BOOKMARK":
                events.append(self.value(event))
                continue
            annotations = event["object"]["metadata"].get("annotations") or {}
            if bookmarks or "k8s.io/initial-events-end" in annotations:
                relations, self._relations = self._relations, self._relations and list_version
                events.append(self.value(event))
                self._relations = relations
        return events

    def value(self, value: Any, list_version: bool = False) -> Any:
        if isinstance(value, list):
            return [self.value(element, list_version) for element in value]
        if isinstance(value, str):
            return self._text(value)
        if not isinstance(value, dict):
            return value
        of_list = any(isinstance(value.get(key), list) for key in ("items", "rows")) or str(value.get("kind", "")).endswith("List")
        result = {}
        for key in sorted(value):
            item = value[key]
            if key in PROSE and not isinstance(item, dict) or key == "managedFields" and not self._managed_fields:
                continue
            if key == "metadata" and isinstance(item, dict):
                result[key] = self._metadata(item, of_list and not list_version)
            elif key in ("resourceRules", "nonResourceRules") and "incomplete" in value:
                result[key] = sorted(item, key=canonical)
            else:
                result[key] = self._field(key, item, self.generate_name, list_version)
        return result

    def _metadata(self, metadata: dict[str, Any], nameless_version: bool) -> dict[str, Any]:
        result = {}
        for key in sorted(metadata):
            item = metadata[key]
            if key == "managedFields":
                if self._managed_fields:
                    result[key] = sorted((self.value(entry) for entry in item), key=canonical)
            elif key == "resourceVersion" and nameless_version and is_version(item):
                result[key] = "<rv>"
            elif key == "continue" and item:
                result[key] = "<continue>"
            elif key in ("name", "resourceVersion"):
                result[key] = self._field(key, item, metadata.get("generateName") or "", False)
            else:
                result[key] = self.value(item)
        return result

    def _field(self, key: str, item: Any, prefix: str, list_version: bool) -> Any:
        match key, item:
            case "causes", list():
                return sorted((self.value(cause) for cause in item), key=canonical)
            case "name", str() if prefix and re.fullmatch(re.escape(prefix) + "[a-z0-9]{5}", item):
                return prefix + "<suffix>"
            case "resourceVersion", str() if is_version(item):
                return self._numbered("rv", self._versions, item)
            case ("clusterIP" | "loadBalancerIP"), str():
                return item if item in ("", "None") else "<ip>"
            case "clusterIPs", list():
                return [address if address in ("", "None") else "<ip>" for address in item]
            case ("nodePort" | "healthCheckNodePort"), int() if item > 0:
                return "<port>"
            case "serverAddress", str():
                return re.sub(r":\d+$", ":26443", item)
            case "token", str() if item.count(".") == 2:
                return "<token>"
            case "cells", list():
                return [self._cell(cell) for cell in item]
            case _, str() if key in SOMETIMES_PROSE and " " in item:
                return "<text>"
        return self.value(item, list_version)

    def _cell(self, cell: Any) -> Any:
        if not isinstance(cell, str):
            return self.value(cell)
        return "<age>" if re.fullmatch(AGE, cell) else self._text(re.sub(rf"\({AGE} ago\)", "(<age> ago)", cell))

    def _text(self, text: str) -> str:
        text = UUID.sub(lambda found: self._numbered("uid", self._uids, found[0]), text)
        time = TIME.fullmatch(text)
        if time and not text.startswith(SENT_TIMES):
            return "<microtime>" if time[1] else "<time>"
        if re.fullmatch("kube-api-access-[a-z0-9]{5}", text):
            return "kube-api-access-<suffix>"
        return "X509SHA256=<hash>" if re.fullmatch("X509SHA256=[0-9a-f]{64}", text) else text

    def _numbered(self, what: str, seen: dict[str, int], value: str) -> str:
        return f"<{what}:{seen.setdefault(value, len(seen) + 1)}>" if self._relations else f"<{what}>"


def is_version(value: Any) -> bool:
    return isinstance(value, str) and value.isdigit() and value != "0"

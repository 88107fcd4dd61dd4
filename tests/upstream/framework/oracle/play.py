"""Plays the steps of a case against a server and gives the answers in normal form."""
import json
import threading
import time
import urllib.parse
from typing import Any, Iterable

from .connection import Answer, Server
from .normal import Normaliser, canonical, header

Json = dict[str, Any]

USER_AGENT = "golden"  # what managed fields call the manager
POLL_SECONDS = 15
WATCH_STARTS_SECONDS = 0.3
ACTIONS = ("binding", "bindings", "eviction", "token")


def lookup(value: Any, path: str) -> Any:
    """The value below `a/0/b`, None where there is none."""
    for part in path.split("/"):
        if isinstance(value, dict):
            value = value.get(part)
        elif isinstance(value, list) and part.isdigit() and int(part) < len(value):
            value = value[int(part)]
        else:
            return None
    return value


def parsed(body: bytes) -> Any:
    try:
        return json.loads(body)
    except ValueError:
        return None


def filled(value: Any, variables: dict[str, Any]) -> Any:
    """`value` with the saved values in place of each ${name}."""
    if isinstance(value, str):
        for name, saved in variables.items():
            value = value.replace("${" + name + "}", str(saved))
        return value
    if isinstance(value, list):
        return [filled(item, variables) for item in value]
    if isinstance(value, dict):
        return {filled(key, variables): filled(item, variables) for key, item in value.items()}
    return value


class Admin:
    """Makes and removes what a case needs around it."""

    def __init__(self, server: Server) -> None:
        self._server = server

    def send(self, method: str, path: str, body: Json | None = None, content: str = "application/json") -> Answer:
        headers = {"Accept": "application/json", "Content-Type": content, "User-Agent": USER_AGENT}
        return self._server.send(method, path, headers, None if body is None else json.dumps(body).encode())

    def make_namespace(self, name: str) -> None:
        deadline = time.monotonic() + POLL_SECONDS
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        while self.send("POST", "/api/v1/namespaces", namespace).code == 409 and time.monotonic() < deadline:
            self.remove_namespace(name)
            time.sleep(0.1)
        account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}
        self.send("POST", f"/api/v1/namespaces/{name}/serviceaccounts", account)

    def remove_namespace(self, name: str) -> None:
        """There is no controller that would empty the namespace and end it."""
        path = f"/api/v1/namespaces/{name}"
        self.send("DELETE", path)
        found = self._without_finalizers(path)
        if found:
            self.send("PUT", path + "/finalize", found | {"spec": {"finalizers": []}})

    def remove(self, path: str) -> None:
        if path.startswith("/api/v1/namespaces/") and path.count("/") == 4:
            self.remove_namespace(path.rsplit("/", 1)[1])
        elif self.send("DELETE", path + "?gracePeriodSeconds=0&propagationPolicy=Background").code not in (404, 405):
            if self._without_finalizers(path):
                self.send("DELETE", path + "?gracePeriodSeconds=0")

    def _without_finalizers(self, path: str) -> Json | None:
        """Takes the object's finalizers away; the object, if it is still there."""
        answer = self.send("GET", path)
        if answer.code == 200 and lookup(parsed(answer.body), "metadata/finalizers"):
            self.send("PATCH", path, {"metadata": {"finalizers": None}}, "application/merge-patch+json")
            answer = self.send("GET", path)
        return parsed(answer.body) if answer.code == 200 else None


class Play:
    """One case being played."""

    def __init__(self, case: Json, server: Server, warning_texts: bool = False) -> None:
        self._case = case
        self._warning_texts = warning_texts
        self._server = server
        self._normaliser = Normaliser(case.get("relations", False), case.get("managedFields", False))
        self._variables: dict[str, Any] = {}
        self._created: list[str] = []
        self._streams: dict[str, tuple[threading.Thread, list[Answer]]] = {}

    def answers(self) -> list[Json]:
        """What each step is answered; all that the case made is gone afterwards, unless it has the key `keep`."""
        admin = Admin(self._server)
        namespace = self._case.get("namespace")
        if namespace:
            admin.make_namespace(namespace)
            self._created = [f"/api/v1/namespaces/{namespace}", f"/api/v1/namespaces/{namespace}/serviceaccounts/default"]
        try:
            return [self._step(step) for step in self._case["steps"]]
        finally:
            for thread, _ in self._streams.values():
                thread.join()
            for path in [] if self._case.get("keep") else reversed(self._created):
                admin.remove(path)

    def _step(self, step: Json) -> Json:
        if "sleepSeconds" in step:
            time.sleep(step["sleepSeconds"])
            return {}
        if "await" in step:
            thread, answers = self._streams[step["await"]]
            thread.join()
            return self._normal(step, answers[0], True)
        method, target, headers, body = self._request(step)
        if "background" in step:
            answers = []
            thread = threading.Thread(target=lambda: answers.append(self._server.stream(target, headers)))
            thread.start()
            self._streams[step["background"]] = thread, answers
            time.sleep(WATCH_STARTS_SECONDS)
            return {}
        watch = (step.get("query") or {}).get("watch")
        watching = method == "GET" and (watch is not None and watch.lower() not in ("false", "0") or "/watch/" in step["path"])
        deadline = time.monotonic() + POLL_SECONDS
        while True:
            answer = self._server.stream(target, headers) if watching else self._server.send(method, target, headers, body)
            if satisfied(step.get("poll") or {}, answer) or time.monotonic() > deadline:
                break
            time.sleep(0.1)
        self._remember(step, method, target.split("?")[0], answer)
        return self._normal(step, answer, watching and answer.code == 200)

    def _request(self, step: Json) -> tuple[str, str, dict[str, str], bytes | None]:
        step = filled({key: value for key, value in step.items() if key != "expect"}, self._variables)
        body = None
        if "raw" in step:
            body = step["raw"].encode()
        elif "rawRepeat" in step:
            repeat = step["rawRepeat"]
            body = (repeat["prefix"] + repeat["unit"] * repeat["count"] + repeat["suffix"]).encode()
        elif "body" in step:
            body = json.dumps(step["body"]).encode()
        headers: dict[str, str | None] = {"User-Agent": USER_AGENT, "Accept": "application/json"}
        if body is not None:
            headers["Content-Type"] = "application/json"
        headers |= step.get("headers") or {}
        query = urllib.parse.urlencode(sorted((step.get("query") or {}).items()), doseq=True)
        sent = {name: value for name, value in headers.items() if value is not None}
        return step["method"], step["path"] + ("?" + query if query else ""), sent, body

    def _remember(self, step: Json, method: str, path: str, answer: Answer) -> None:
        """Keeps the values that the step saves, and what it made."""
        body = parsed(answer.body)
        for variable, source in (step.get("save") or {}).items():
            self._variables[variable] = lookup(body, source)
        if answer.code != 201:
            return
        name = lookup(body, "metadata/name") or lookup(step.get("body"), "metadata/name")
        if method != "POST":
            self._created.append(path)
        elif name and path.rsplit("/", 1)[1] not in (name, *ACTIONS):
            self._created.append(f"{path}/{name}")

    def _normal(self, step: Json, answer: Answer, events: bool) -> Json:
        result: Json = {"code": answer.code}
        list_version = step.get("listRv", False)
        self._normaliser.generate_name = lookup(step.get("body"), "metadata/generateName") or ""
        if events:
            found = self._normaliser.events(answer.body, list_version, step.get("keepBookmarks", False))
            if step.get("sortEvents"):
                found.sort(key=lambda event: (lookup(event, "type") or "", lookup(event, "object/metadata/name") or ""))
            result["events"] = found if answer.ended else [*found, "<stream did not end>"]
        elif not step.get("ignoreBody"):
            body = self._normaliser.body(answer.header("Content-Type") or "", answer.body, list_version)
            if body is not None:
                result["body"] = body
        if warnings := len(answer.all("Warning")):
            result["warnings"] = sorted(answer.all("Warning")) if self._warning_texts else warnings
        if wanted := step.get("keepHeaders"):
            result["headers"] = {name: header(name, answer.header(name)) for name in wanted}
        return result


def satisfied(poll: Json, answer: Answer) -> bool:
    """Whether an answer is the one that a step waits for."""
    if answer.code != poll.get("code", answer.code):
        return False
    if "path" not in poll:
        return True
    found = lookup(parsed(answer.body), poll["path"])
    return found == poll["value"] if "value" in poll else found is not None


def recorded(case: Json, server: Server) -> Json:
    """The case with the answers that `server` gives."""
    steps = []
    for step, answer in zip(case["steps"], Play(case, server).answers(), strict=True):
        kept = {key: value for key, value in step.items() if key != "expect"}
        steps.append(kept | {"expect": answer} if answer else kept)
    return case | {"steps": steps}


def lines(cases: Iterable[Json]) -> str:
    """The text of a recording."""
    return "".join(canonical(case) + "\n" for case in cases)

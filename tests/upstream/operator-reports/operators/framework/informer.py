"""Keeps a cache of one resource, as client-go's informers do."""
import json
import sys
import threading
import time
from collections.abc import Callable

from . import Object, api

RECONNECT_SECONDS = 1
Key = tuple[str, str]


def key(one: Object) -> Key:
    return one["metadata"]["namespace"], one["metadata"]["name"]


def log(message: str) -> None:
    sys.stderr.write(f"{time.strftime('%H:%M:%S')} {message}\n")


class Informer:
    """handlers: get each changed object, and whether it was deleted"""

    def __init__(self, resource: str, namespace: str = "", label: str = "") -> None:
        self.resource = resource
        self.url = api.collection(resource, namespace) + (f"?labelSelector={label}&" if label else "?")
        self.cache: dict[Key, Object] = {}
        self.handlers: list[Callable[[Object, bool], None]] = []
        self.version = ""
        self.running = True
        self.synced = threading.Event()

    def children(self, widget: Object) -> list[Object]:
        return [one for (namespace, _), one in self.cache.copy().items() if (namespace, one["metadata"]["labels"]["widget"]) == key(widget)]

    def start(self) -> None:
        threading.Thread(target=self.run, daemon=True).start()
        self.synced.wait()

    def run(self) -> None:
        while self.running:
            try:
                if not self.version:
                    self.fill()
                self.watch()
            except api.ERRORS as error:
                log(f"ERROR watching {self.resource}: {error}")
                if isinstance(error, api.Refused) and error.code == 410:
                    self.on_expired()
            time.sleep(RECONNECT_SECONDS)

    def fill(self) -> None:
        listed = api.send("GET", self.url + ("" if self.synced.is_set() else "resourceVersion=0"))
        for gone in self.cache.keys() - map(key, listed["items"]):
            self.store(self.cache[gone], deleted=True)
        for one in listed["items"]:
            self.store(one, deleted=False)
        self.version = listed["metadata"]["resourceVersion"]
        self.synced.set()

    def watch(self) -> None:
        with api.stream("GET", f"{self.url}watch=true&resourceVersion={self.version}") as lines:
            for event in map(json.loads, lines):
                if event["type"] == "ERROR":
                    self.on_error_event(event["object"])
                else:
                    self.version = event["object"]["metadata"]["resourceVersion"]
                    self.store(event["object"], deleted=event["type"] == "DELETED")

    def store(self, one: Object, *, deleted: bool) -> None:
        if deleted:
            self.cache.pop(key(one), None)
        else:
            self.cache[key(one)] = one
        for handler in self.handlers:
            handler(one, deleted)

    def on_error_event(self, status: Object) -> None:
        raise api.Refused(status["code"], status.get("message", ""))

    def on_expired(self) -> None:
        self.version = ""

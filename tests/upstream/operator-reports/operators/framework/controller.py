"""Reconciles objects from a cache, one at a time, and retries with controller-runtime's default backoff."""
import copy
import math
import threading
import time
from collections.abc import Callable

from . import Object, api
from .informer import Informer, Key, key, log

FIRST_RETRY_SECONDS = 0.005
RETRY_SECONDS_MAX = 1000
FINALIZER = "reports.example.com/cleanup"


class Controller:
    """
    reconcile: may return the seconds after which it is called again
    source: the objects to reconcile; by default all widgets
    finalize: if given, objects have a finalizer until it has succeeded
    deleted: gets the last state of an object whose deletion this process has seen
    """

    def __init__(self, reconcile: Callable[[Object], float | None], source: Informer | None = None, *,
                 finalize: Callable[[Object], object] | None = None, deleted: Callable[[Object], None] | None = None) -> None:
        self.reconcile, self.finalize, self.deleted = reconcile, finalize, deleted
        self.source = source or Informer("widgets")
        self.source.handlers.append(self.on_event)
        self.informers = [self.source]
        self.due: dict[Key, float] = {}
        self.backoff: dict[Key, float] = {}
        self.tombstones: dict[Key, Object] = {}
        self.changed = threading.Condition()

    def owns(self, *children: str | Informer) -> "Controller":
        """Also reconciles a widget when an object with its name in the label `widget` changes."""
        for child in children:
            informer = Informer(child, label="widget") if isinstance(child, str) else child
            informer.handlers.append(lambda one, _: self.enqueue((one["metadata"]["namespace"], one["metadata"]["labels"]["widget"])))
            self.informers.append(informer)
        return self

    def on_event(self, one: Object, deleted: bool) -> None:
        if deleted and self.deleted:
            self.tombstones[key(one)] = one
        self.enqueue(key(one))

    def enqueue(self, item: Key, seconds: float = 0) -> None:
        with self.changed:
            self.due[item] = min(self.due.get(item, math.inf), time.monotonic() + seconds)
            self.changed.notify()

    def take(self) -> Key:
        with self.changed:
            while True:
                self.changed.wait_for(lambda: self.due)
                item = min(self.due, key=self.due.__getitem__)
                if (seconds := self.due[item] - time.monotonic()) <= 0:
                    del self.due[item]
                    return item
                self.changed.wait(seconds)

    def run(self) -> None:
        for informer in self.informers:
            informer.start()
        while True:
            item = self.take()
            try:
                self.process(item)
                self.backoff.pop(item, None)
            except api.ERRORS as error:
                log(f"ERROR reconciling {'/'.join(item)}: {error}")
                seconds = self.backoff.get(item, FIRST_RETRY_SECONDS)
                self.backoff[item] = min(2 * seconds, RETRY_SECONDS_MAX)
                self.enqueue(item, seconds)

    def process(self, item: Key) -> None:
        if self.deleted and item in self.tombstones:
            self.deleted(self.tombstones[item])
            del self.tombstones[item]
        if not (one := copy.deepcopy(self.source.cache.get(item))):
            return
        finalizers = one["metadata"].setdefault("finalizers", [])
        if "deletionTimestamp" in one["metadata"]:
            if self.finalize and FINALIZER in finalizers:
                self.finalize(one)
                finalizers.remove(FINALIZER)
                api.unless_absent("PUT", api.address(self.source.resource, one), one)
        elif self.finalize and FINALIZER not in finalizers:
            finalizers.append(FINALIZER)
            api.update(self.source.resource, one)
        elif seconds := self.reconcile(one):
            self.enqueue(item, seconds)

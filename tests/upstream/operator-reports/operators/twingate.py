"""Replaces its pod when it sees the deletion, but does not look for the pod when it resumes after a restart."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller
from framework.informer import Informer, Key, key

pods = Informer("pods", label="widget")
lost: set[Key] = set()


def on_pod_event(pod: Object, deleted: bool) -> None:
    if deleted:
        lost.add(key(pod))


def reconcile(widget: Object) -> None:
    if CORRECTED or "status" not in widget or key(widget) in lost:
        api.ensure("pods", build.child(widget, spec=build.POD_SPEC))
        lost.discard(key(widget))
    api.set_status(widget)


pods.handlers.append(on_pod_event)
Controller(reconcile).owns(pods).run()

"""Copies the resource version into the status, so that each write causes the next."""
from framework import CORRECTED, Object, api
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    api.set_status(widget, seenVersion=widget["metadata"]["generation" if CORRECTED else "resourceVersion"])


Controller(reconcile).run()

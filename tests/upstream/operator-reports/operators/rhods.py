"""Updates the custom resource in each reconciliation, which causes the next. Assumed: what the update changes."""
import time

from framework import CORRECTED, Object, api
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    if not CORRECTED:
        widget["metadata"].setdefault("annotations", {})["components-updated"] = str(time.time())
        widget = api.update("widgets", widget)
    api.set_status(widget)


Controller(reconcile).run()

"""Finalizes a data center by deleting the claims that are labelled with its name. The twin also compares the UID.

After a restart, a stale API server can show it the deletion of a predecessor of the same name, and it deletes the successor's claims.
"""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    api.ensure("statefulsets", build.database(widget, labels={"widget-uid": widget["metadata"]["uid"]} if CORRECTED else {}))
    api.set_status(widget)


def finalize(widget: Object) -> None:
    for claim in api.children("persistentvolumeclaims", widget):
        if not CORRECTED or claim["metadata"]["labels"]["widget-uid"] == widget["metadata"]["uid"]:
            api.delete("persistentvolumeclaims", claim)


Controller(reconcile, finalize=finalize).owns("statefulsets").run()

"""An upgrade changes a Deployment's immutable selector, and the installation is repeated without backoff.

Assumed: changes of the phase drive the attempts. The twin replaces the Deployment.
"""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def install(widget: Object) -> None:
    wanted = build.workload(widget, pod_labels=widget["spec"]["podLabels"])
    stored = api.ensure("deployments", wanted)
    if stored["spec"]["selector"] == wanted["spec"]["selector"]:
        return
    if not CORRECTED:
        api.update("deployments", stored | {"spec": wanted["spec"]})
    elif api.is_current(widget):
        api.delete("deployments", stored)
        api.create("deployments", wanted)


def reconcile(widget: Object) -> None:
    if widget.get("status", {}).get("phase") == "Failed":
        api.set_status(widget, phase="Pending")
        return
    try:
        install(widget)
    except api.Refused as error:
        if error.code == 422:
            api.set_status(widget, phase="Failed")
        raise
    api.set_status(widget, phase="Succeeded")


Controller(reconcile).owns("deployments").run()

"""Scales down before it records that it has. After a crash in between, it fails on the missing pod for ever, and its claim stays."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    if CORRECTED and not api.is_current(widget):
        return
    stored = api.ensure("statefulsets", build.database(widget))
    match widget.get("status"):
        case {"lastOperation": "Ongoing", "ordinal": ordinal}:
            if not CORRECTED:
                api.get("pods", widget, f"{widget['metadata']['name']}-{ordinal}")
            api.patch("statefulsets", stored, {"spec": {"replicas": ordinal}})
            api.set_status(widget, lastOperation="Finalizing", ordinal=ordinal)
        case {"lastOperation": "Finalizing", "ordinal": ordinal}:
            pod = f"{widget['metadata']['name']}-{ordinal}"
            if not api.find("pods", widget, pod):
                if claim := api.find("persistentvolumeclaims", widget, f"data-{pod}"):
                    api.delete("persistentvolumeclaims", claim)
                api.set_status(widget, lastOperation="Done")
        case _ if stored["spec"]["replicas"] > widget["spec"]["size"]:
            api.set_status(widget, lastOperation="Ongoing", ordinal=stored["spec"]["replicas"] - 1)
        case _:
            api.set_status(widget, lastOperation="Done")


Controller(reconcile).owns("statefulsets", "pods").run()

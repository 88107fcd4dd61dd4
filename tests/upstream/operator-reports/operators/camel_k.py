"""Patches a child, which its role does not allow. Assumed: the child is a Service. The twin differs only in its role."""
from framework import Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    stored = api.ensure("services", build.service(widget))
    annotations = {"size": str(widget["spec"]["size"])}
    if stored["metadata"].get("annotations") != annotations:
        api.patch("services", stored, {"metadata": {"annotations": annotations}})
    api.set_status(widget)


Controller(reconcile).owns("services").run()

"""Copies the annotations into a claim template, which is immutable. Assumed: it retries with backoff."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    annotations = {} if CORRECTED else widget["metadata"].get("annotations", {})
    stored = api.ensure("statefulsets", build.database(widget, annotations=annotations))
    claim = stored["spec"]["volumeClaimTemplates"][0]["metadata"]
    if claim.get("annotations", {}) != annotations:
        claim["annotations"] = annotations
        api.update("statefulsets", stored)
    api.set_status(widget)


Controller(reconcile).owns("statefulsets").run()

"""Generates its application's certificate at each start. Random values stand for it. Assumed: the application gets it from a Secret."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller

CERTIFICATE = {"tls.crt": build.random_value(), "tls.key": build.random_value()}


def reconcile(widget: Object) -> None:
    stored = api.ensure("secrets", build.child(widget, data=CERTIFICATE))
    if not CORRECTED and stored["data"] != CERTIFICATE:
        api.update("secrets", stored | {"data": CERTIFICATE})
    api.ensure("deployments", build.workload(widget))
    api.set_status(widget)


Controller(reconcile).owns("secrets", "deployments").run()

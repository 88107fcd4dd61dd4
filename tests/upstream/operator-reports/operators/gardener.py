"""Lists installations (parts) from its cache, so two reconciliations in quick succession create two. The twin asks the API server.

Assumed: a change of the status causes the second reconciliation.
"""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller
from framework.informer import Informer

parts = Informer("parts", label="widget")


def reconcile(widget: Object) -> None:
    if not (api.children("parts", widget) if CORRECTED else parts.children(widget)):
        api.create("parts", build.part(widget, generate_name=True))
    api.set_status(widget)


Controller(reconcile).owns(parts).run()

"""Creates an optional child, and keeps it when the option is turned off. Assumed: the child is an Ingress."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    if CORRECTED and not api.is_current(widget):
        return
    api.ensure("services", build.service(widget))
    if widget["spec"]["external"]:
        backend = {"service": {"name": widget["metadata"]["name"], "port": {"number": 80}}}
        api.ensure("ingresses", build.child(widget, spec={"defaultBackend": backend}))
    elif CORRECTED and (ingress := api.find("ingresses", widget)):
        api.delete("ingresses", ingress)
    api.set_status(widget)


Controller(reconcile).owns("services", "ingresses").run()

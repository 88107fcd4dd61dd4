"""Creates a ConfigMap and a Service for a bucket, and never deletes them."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    api.ensure("configmaps", build.child(widget, owned=CORRECTED, data={"bucket": widget["metadata"]["name"]}))
    api.ensure("services", build.service(widget, owned=CORRECTED))
    api.set_status(widget)


Controller(reconcile).owns("configmaps", "services").run()

"""Creates a child with a generated name whenever its cache has none. The twin uses a fixed name."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller
from framework.informer import Informer

parts = Informer("parts", label="widget")


def reconcile(widget: Object) -> None:
    if not parts.children(widget):
        if CORRECTED:
            api.ensure("parts", build.part(widget))
        else:
            api.create("parts", build.part(widget, generate_name=True))
    api.set_status(widget)


Controller(reconcile).owns(parts).run()

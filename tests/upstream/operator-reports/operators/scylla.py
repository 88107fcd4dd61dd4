"""Creates a child with a generated name whenever its cache has none, and later prunes duplicates. Assumed: the newest stays."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller
from framework.informer import Informer

parts = Informer("parts", label="widget")


def reconcile(widget: Object) -> None:
    cached = parts.children(widget)
    if not cached:
        if CORRECTED:
            api.ensure("parts", build.part(widget))
        else:
            api.create("parts", build.part(widget, generate_name=True))
    for duplicate in cached[:-1]:
        api.delete("parts", duplicate)
    api.set_status(widget)


Controller(reconcile).owns(parts).run()

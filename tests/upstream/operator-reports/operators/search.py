"""Creates a custom resource of another kind, which its role does not allow. The twin differs only in its role."""
from framework import Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    api.ensure("parts", build.part(widget))
    api.set_status(widget)


Controller(reconcile).owns("parts").run()

"""Remembers a generated password only in memory, and overwrites the stored one after a restart."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller

passwords: dict[str, str] = {}


def reconcile(widget: Object) -> None:
    data = {"password": passwords.setdefault(widget["metadata"]["uid"], build.random_value())}
    stored = api.ensure("secrets", build.child(widget, data=data))
    if not CORRECTED and stored["data"] != data:
        api.update("secrets", stored | {"data": data})
    api.set_status(widget)


Controller(reconcile).owns("secrets").run()

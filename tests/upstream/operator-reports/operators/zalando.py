"""Deletes its only child when it sees the deletion of the parent. There is no finalizer, and only the twin sets an owner."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    api.ensure("services", build.service(widget, owned=CORRECTED))


def deleted(widget: Object) -> None:
    if service := api.find("services", widget):
        api.delete("services", service)


Controller(reconcile, deleted=None if CORRECTED else deleted).owns("services").run()

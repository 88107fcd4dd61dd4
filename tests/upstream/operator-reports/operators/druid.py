"""Creates a StatefulSet for each role, and keeps it when the role is removed."""
from framework import CORRECTED, Object, api, build
from framework.controller import Controller


def reconcile(widget: Object) -> None:
    if CORRECTED and not api.is_current(widget):
        return
    for role in widget["spec"]["roles"]:
        api.ensure("statefulsets", build.workload(widget, f"-{role}", {"role": role}))
    if CORRECTED:
        for stored in api.children("statefulsets", widget):
            if stored["spec"]["selector"]["matchLabels"]["role"] not in widget["spec"]["roles"]:
                api.delete("statefulsets", stored)
    api.set_status(widget)


Controller(reconcile).owns("statefulsets").run()

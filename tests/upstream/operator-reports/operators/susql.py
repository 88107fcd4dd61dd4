"""Queries Prometheus periodically, each time with a new HTTP transport that stays open. A buffer stands for it. Assumed: its size."""
from framework import CORRECTED, Object, api
from framework.controller import Controller

SAMPLING_SECONDS = 2
TRANSPORT_BYTES = 64 * 1024
transports: list[bytes] = []


def reconcile(widget: Object) -> float:
    if not (CORRECTED and transports):
        transports.append(b"t" * TRANSPORT_BYTES)
    api.set_status(widget)
    return SAMPLING_SECONDS


Controller(reconcile).run()

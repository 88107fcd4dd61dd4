"""Opens clients in each reconciliation, and never closes them. A buffer stands for them. Assumed: its size."""
from framework import CORRECTED, Object, api
from framework.controller import Controller

CLIENT_BYTES = 4 * 1024 * 1024
open_clients: list[bytes] = []


def reconcile(widget: Object) -> None:
    open_clients.append(b"c" * CLIENT_BYTES)
    if CORRECTED:
        open_clients.pop()
    api.set_status(widget)


Controller(reconcile).run()

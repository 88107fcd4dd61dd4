"""After a 410, watches again from the expired resource version."""
from framework import CORRECTED, api
from framework.controller import Controller
from framework.informer import Informer


class RetryingInformer(Informer):
    def on_expired(self) -> None:
        """Keeps the version."""


Controller(api.set_status, Informer("widgets") if CORRECTED else RetryingInformer("widgets")).run()

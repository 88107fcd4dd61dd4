"""Stops watching after a 410, while the process keeps running."""
from framework import CORRECTED, api
from framework.controller import Controller
from framework.informer import Informer


class StoppingInformer(Informer):
    def on_expired(self) -> None:
        self.running = False


Controller(api.set_status, Informer("widgets") if CORRECTED else StoppingInformer("widgets")).run()

"""Lists again if a 410 is the status of the response, but not if it arrives as an event."""
from framework import CORRECTED, Object, api
from framework.controller import Controller
from framework.informer import Informer


class StatusOnlyInformer(Informer):
    def on_error_event(self, status: Object) -> None:
        """Ignores the event."""


Controller(api.set_status, Informer("widgets") if CORRECTED else StatusOnlyInformer("widgets")).run()

"""To finalize a user (a part), it looks up the user's cluster (a widget), and fails if that is gone."""
import threading

from framework import CORRECTED, Object, api
from framework.controller import Controller
from framework.informer import Informer


def remove_user(user: Object) -> None:
    look_up = api.find if CORRECTED else api.get
    look_up("widgets", user, user["spec"]["widget"])


users = Controller(lambda _: None, Informer("parts"), finalize=remove_user)
threading.Thread(target=users.run, daemon=True).start()
Controller(api.set_status, finalize=lambda _: None).run()

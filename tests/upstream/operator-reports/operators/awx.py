"""Creates its Secret in every run, which a terminating namespace forbids. Assumed: the finalizer, and the time to start a playbook."""
import time

from framework import CORRECTED, Object, api, build
from framework.controller import Controller

PLAYBOOK_START_SECONDS = 1


def run_playbook(widget: Object) -> None:
    time.sleep(PLAYBOOK_START_SECONDS)
    api.ensure("secrets", build.child(widget, data={"key": build.random_value()}))


def finalize(widget: Object) -> None:
    if not CORRECTED:
        run_playbook(widget)


Controller(run_playbook, finalize=finalize).owns("secrets").run()

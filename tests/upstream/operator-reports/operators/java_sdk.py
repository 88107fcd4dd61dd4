"""Its Role is in the namespace that it watches. When that is deleted, it may no longer remove its finalizer.

Assumed: the time to clean up. The twin differs only in having a ClusterRole.
"""
import time

from framework import api
from framework.controller import Controller
from framework.informer import Informer

CLEANUP_SECONDS = 2

Controller(api.set_status, Informer("widgets", namespace="jobs"), finalize=lambda _: time.sleep(CLEANUP_SECONDS)).run()

"""Caches the Secrets and ConfigMaps of all namespaces. Assumed: it needs only those of its own."""
from framework import CORRECTED, api
from framework.controller import Controller
from framework.informer import Informer

for resource in ("secrets", "configmaps"):
    Informer(resource, namespace="operator-system" if CORRECTED else "").start()
Controller(api.set_status).run()

"""Each call of its own HTTP endpoint, which lists the functions, sends one request for each function. The twin reads a cache."""
import http.server
import json
import threading

from framework import CORRECTED, Object, api, build
from framework.controller import Controller
from framework.informer import Informer, log

functions = Informer("widgets")
deployments = Informer("deployments", label="widget")


class ListFunctions(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        found = [deployments.cache.get(item) if CORRECTED else api.find("deployments", function) for item, function in functions.cache.copy().items()]
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({one["metadata"]["name"]: one["spec"]["replicas"] for one in found if one}).encode())


def reconcile(function: Object) -> None:
    if not deployments.children(function):
        api.ensure("deployments", build.workload(function))
    api.set_status(function)


server = http.server.HTTPServer(("127.0.0.1", 0), ListFunctions)
log(f"listening on port {server.server_port}")
threading.Thread(target=server.serve_forever, daemon=True).start()
Controller(reconcile, functions).owns(deployments).run()

"""A client for the cluster in KUBECONFIG, with controller-runtime's rate limit. It caches nothing."""
import base64
import contextlib
import http.client
import json
import os
import re
import ssl
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from . import Object

GROUP_VERSIONS = {"widgets": "reports.example.com/v1", "parts": "reports.example.com/v1", "deployments": "apps/v1", "statefulsets": "apps/v1",
                  "ingresses": "networking.k8s.io/v1"}
REQUESTS_PER_SECOND = 20
BURST = 30
KUBECONFIG = dict(re.findall(r'([\w-]+)"? *: *"?([\w:/.+=-]+)', Path(os.environ["KUBECONFIG"]).read_text()))


class Refused(Exception):
    def __init__(self, code: int, message: str) -> None:
        super().__init__(f"{code}: {message}")
        self.code = code


ERRORS = (Refused, OSError, http.client.HTTPException, json.JSONDecodeError)


def tls_context() -> ssl.SSLContext:
    context = ssl.create_default_context(cadata=base64.b64decode(KUBECONFIG["certificate-authority-data"]).decode())
    if "client-key-data" in KUBECONFIG:
        with tempfile.NamedTemporaryFile(buffering=0) as identity:
            identity.write(b"\n".join(base64.b64decode(KUBECONFIG[f"client-{part}-data"]) for part in ("certificate", "key")))
            context.load_cert_chain(identity.name)
    return context


TLS = tls_context()
next_turn = 0.0


def throttle() -> None:
    global next_turn
    next_turn = max(next_turn, time.monotonic() - BURST / REQUESTS_PER_SECOND) + 1 / REQUESTS_PER_SECOND
    time.sleep(max(0, next_turn - time.monotonic()))


@contextlib.contextmanager
def stream(method: str, url: str, body: Object | None = None) -> Iterator[http.client.HTTPResponse]:
    throttle()
    headers = {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
    if "token" in KUBECONFIG:
        headers["Authorization"] = f"Bearer {KUBECONFIG['token']}"
    with contextlib.closing(http.client.HTTPSConnection(KUBECONFIG["server"].removeprefix("https://"), context=TLS)) as connection:
        connection.request(method, url, json.dumps(body) if body else None, headers)
        response = connection.getresponse()
        if response.status >= 300:
            raise Refused(response.status, f"{method} {url}: {json.load(response).get('message')}")
        yield response


def send(method: str, url: str, body: Object | None = None) -> Object:
    with stream(method, url, body) as response:
        return json.load(response)


def unless_absent(method: str, url: str, body: Object | None = None) -> Object | None:
    try:
        return send(method, url, body)
    except Refused as error:
        if error.code != 404:
            raise
        return None


def collection(resource: str, namespace: str = "") -> str:
    root = f"/apis/{GROUP_VERSIONS[resource]}" if resource in GROUP_VERSIONS else "/api/v1"
    return f"{root}/namespaces/{namespace}/{resource}" if namespace else f"{root}/{resource}"


def address(resource: str, one: Object, name: str = "") -> str:
    """Returns the URL of an object, or of the one with another name in its namespace."""
    return f"{collection(resource, one['metadata']['namespace'])}/{name or one['metadata']['name']}"


def find(resource: str, one: Object, name: str = "") -> Object | None:
    return unless_absent("GET", address(resource, one, name))


def get(resource: str, one: Object, name: str = "") -> Object:
    return send("GET", address(resource, one, name))


def children(resource: str, widget: Object) -> list[Object]:
    return send("GET", f"{collection(resource, widget['metadata']['namespace'])}?labelSelector=widget%3D{widget['metadata']['name']}")["items"]


def create(resource: str, one: Object) -> Object:
    return send("POST", collection(resource, one["metadata"]["namespace"]), one)


def ensure(resource: str, one: Object) -> Object:
    """Creates an object unless it exists, and returns the stored one."""
    return find(resource, one) or create(resource, one)


def update(resource: str, one: Object) -> Object:
    return send("PUT", address(resource, one), one)


def patch(resource: str, one: Object, changes: Object) -> Object:
    return send("PATCH", address(resource, one), changes)


def delete(resource: str, one: Object) -> None:
    unless_absent("DELETE", address(resource, one), {"preconditions": {"uid": one["metadata"]["uid"]}})


def is_current(widget: Object) -> bool:
    """If a cached widget is not current, an event for it is still to come."""
    stored = find("widgets", widget)
    return stored is not None and stored["metadata"]["resourceVersion"] == widget["metadata"]["resourceVersion"]


def set_status(widget: Object, **fields: object) -> None:
    status = {"observedGeneration": widget["metadata"]["generation"], **fields}
    if widget.get("status") != status:
        send("PUT", address("widgets", widget) + "/status", widget | {"status": status})

"""An operator that runs only in the pod of its chart. It creates a Secret for the ConfigMap `sample`, and never deletes it."""
import http.client
import json
import os
import ssl
import sys
from pathlib import Path

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
HOST, PORT = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])


def send(method: str, path: str, body: str | None = None) -> http.client.HTTPResponse:
    connection = http.client.HTTPSConnection(HOST, PORT, context=ssl.create_default_context(cafile=ACCOUNT / "ca.crt"))
    connection.request(method, f"/api/v1/namespaces/{(ACCOUNT / 'namespace').read_text()}/{path}", body,
                       {"Authorization": "Bearer " + (ACCOUNT / "token").read_text(), "Content-Type": "application/json"})
    return connection.getresponse()


mode = Path("/mirror-mode").read_text()
assert sys.argv[1:] == ["--listen=none", f"--mode={mode}"], sys.argv
assert Path("/etc/mirror/login/password").read_text() == Path("/tmp/mirror/login/password").read_text() == "sesame"
assert not os.access("/etc/mirror/login", os.W_OK)
Path("/tmp/mirror-started").touch(exist_ok=False)
for line in send("GET", "configmaps?watch=true&fieldSelector=metadata.name=sample"):
    if json.loads(line)["type"] == "ADDED":
        send("POST", "secrets", json.dumps({"metadata": {"name": f"{mode}-{os.getuid()}"}})).read()

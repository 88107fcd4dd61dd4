"""A small operator for the tests of `check operator`. It is correct, apart from the bugs that its argument lists.

A Shop gets a ConfigMap, a Deployment, a Secret with a generated name and a random password, and a ClusterRole, which a finalizer removes.
"""
import base64
import contextlib
import http.client
import http.server
import json
import os
import queue
import re
import secrets
import ssl
import sys
import threading
import time
import urllib.request
from pathlib import Path

BUGS = ",".join(sys.argv[1:]).split(",")
CONFIG = dict(re.findall(r'([\w-]+): "(.*?)"', Path(os.environ["KUBECONFIG"]).read_text()))
TLS = ssl.create_default_context(cadata=base64.b64decode(CONFIG["certificate-authority-data"]).decode())
GROUPS = {"shops": "apis/example.com/v1", "deployments": "apis/apps/v1", "clusterroles": "apis/rbac.authorization.k8s.io/v1"}
FINALIZER = "example.com/role"
RETRY_SECONDS = 0.2
LATE_RETRY_SECONDS = 8
caches = {resource: {} for resource in ("shops", "deployments", "configmaps", "secrets")}
work = queue.Queue()
attempted = set()
leaked = []
local = threading.local()


class ApiError(Exception):
    pass


def connect():
    return http.client.HTTPSConnection(CONFIG["server"].removeprefix("https://"), context=TLS)


def send(connection, method, resource, namespace="", rest="", body=None):
    path = f"/{GROUPS.get(resource, 'api/v1')}{'/namespaces/' + namespace if namespace else ''}/{resource}{rest}"
    content_type = "application/apply-patch+yaml" if method == "PATCH" else "application/json"
    connection.request(method, path, body and json.dumps(body), {"Authorization": "Bearer " + CONFIG["token"], "Content-Type": content_type})
    return connection.getresponse()


def call(*request, tolerated=(), **named):
    if not hasattr(local, "connection"):
        local.connection = connect()
    try:
        response = send(local.connection, *request, **named)
        body = json.load(response)
    except (OSError, http.client.HTTPException) as error:
        del local.connection
        raise ApiError(error) from error
    if response.status >= 300 and response.status not in tolerated:
        raise ApiError(body["message"])
    return body


def key(item):
    return item["metadata"]["namespace"], item["metadata"]["name"]


def notify(resource, item):
    if shop := item["metadata"]["name"] if resource == "shops" else item["metadata"].get("labels", {}).get("shop"):
        work.put((item["metadata"]["namespace"], shop))


def inform(resource, synced):
    selector = "" if resource == "shops" or (resource == "secrets" and "caches-all-secrets" in BUGS) else "labelSelector=shop"
    expired = False
    while True:
        try:
            if not expired:
                listed = call("GET", resource, rest="?" + selector)
                previous, caches[resource] = caches[resource], {key(item): item for item in listed["items"]}
                synced.set()
                for item in () if "only-handles-events" in BUGS else (*previous.values(), *listed["items"]):
                    notify(resource, item)
            for line in send(connect(), "GET", resource, rest=f"?{selector}&watch=true&resourceVersion={listed['metadata']['resourceVersion']}"):
                event = json.loads(line)
                if event["type"] == "ERROR":
                    if "never-relists" in BUGS:
                        return
                    expired = "resumes-after-410" in BUGS
                    if expired:
                        raise ApiError(event)
                    break
                if event["type"] == "DELETED":
                    caches[resource].pop(key(event["object"]), None)
                else:
                    caches[resource][key(event["object"])] = event["object"]
                notify(resource, event["object"])
        except (ApiError, OSError, ValueError, http.client.HTTPException):
            time.sleep(RETRY_SECONDS)


def child(shop, **content):
    name = shop["metadata"]["name"]
    owner = {"apiVersion": "example.com/v1", "kind": "Shop", "name": name, "uid": shop["metadata"]["uid"], "controller": True}
    return {"metadata": {"name": name, "labels": {"shop": name}, "ownerReferences": [owner]}} | content


def ensure_config(shop, namespace, name):
    """Returns whether the ConfigMap was created."""
    wanted = child(shop, data={"motto": shop["spec"]["motto"]})
    if "forgets-the-owner" in BUGS:
        del wanted["metadata"]["ownerReferences"]
    present = caches["configmaps"].get((namespace, name))
    if present is None:
        return call("POST", "configmaps", namespace, body=wanted, tolerated=[409])["kind"] == "ConfigMap"
    if present["data"] != wanted["data"] and (name, wanted["data"]["motto"]) not in attempted:
        if "ignores-conflicts" in BUGS:
            attempted.add((name, wanted["data"]["motto"]))
        call("PUT", "configmaps", namespace, "/" + name, present | {"data": wanted["data"]})
    return False


def ensure_password(shop, namespace, name):
    present = [secret for secret in list(caches["secrets"].values()) if secret["metadata"].get("labels", {}).get("shop") == name]
    if present and "renews-its-password" in BUGS and name not in attempted:
        password = "password-" + secrets.token_hex()
        print("the new password is", password, flush=True)
        call("PUT", "secrets", namespace, "/" + key(present[0])[1], present[0] | {"stringData": {"password": password}})
    attempted.add(name)
    for duplicate in present[:-1] if "deletes-duplicates" in BUGS else ():
        call("DELETE", "secrets", namespace, "/" + key(duplicate)[1], tolerated=[404])
    if present:
        return
    if "trusts-its-cache" in BUGS or not call("GET", "secrets", namespace, f"?labelSelector=shop%3D{name}")["items"]:
        secret = child(shop, stringData={"password": secrets.token_hex()})
        secret["metadata"]["generateName"] = secret["metadata"].pop("name") + "-"
        call("POST", "secrets", namespace, body=secret)


def ensure_deployment(shop, namespace, name, is_new):
    """Returns the number of ready pods."""
    present = caches["deployments"].get((namespace, name))
    replicas = shop["spec"]["replicas"]
    if present is None and (is_new or "assumes-atomic-writes" not in BUGS):
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "shop", "image": "shop"}]}}
        spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
        call("POST", "deployments", namespace, body=child(shop, spec=spec), tolerated=[409])
    elif present and present["spec"]["replicas"] != replicas:
        if "changes-the-selector" in BUGS:
            present["spec"]["selector"] = {"matchExpressions": [{"key": "app", "operator": "Exists"}]}
        call("PUT", "deployments", namespace, "/" + name, present | {"spec": present["spec"] | {"replicas": replicas}})
    return (present or {}).get("status", {}).get("readyReplicas", 0)


def set_finalizers(shop, finalizers):
    namespace, name = key(shop)
    return call("PUT", "shops", namespace, "/" + name, shop | {"metadata": shop["metadata"] | {"finalizers": finalizers}}, tolerated=[404])


def misbehave(shop, namespace, name):
    if "keeps-old-children" in BUGS:
        banner = child(shop)
        banner["metadata"]["name"] += f"-{shop['spec']['replicas']}"
        call("POST", "configmaps", namespace, body=banner, tolerated=[409])
    if "has-a-slow-pod" in BUGS:
        spec = { "containers": [{"name": "a", "image": "a", "command": ["sleep", "3600"]}]}
        call("POST", "pods", namespace, body=child(shop, spec=spec), tolerated=[409])
    if "mounts-a-missing-volume" in BUGS:
        spec = {"containers": [{"name": "a", "image": "a", "volumeMounts": [{"name": "a", "mountPath": "/a"}]}],
                "volumes": [{"name": "a", "configMap": {"name": "absent"}}]}
        call("POST", "pods", namespace, body=child(shop, spec=spec), tolerated=[409])
    if "leaks" in BUGS:
        leaked.append(b"x" * (1 << 20))
    if "lacks-a-permission" in BUGS:
        call("GET", "nodes", tolerated=[403])
        owner = {"apiVersion": "example.com/v1", "kind": "Shop", "name": name, "uid": name, "blockOwnerDeletion": True}
        call("POST", "configmaps", namespace, "?dryRun=All", tolerated=[403], body={"metadata": {"name": "owned", "ownerReferences": [owner]}})
        call("PATCH", "services", namespace, f"/{name}?fieldManager=shop", tolerated=[403],
             body={"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"clusterIP": "None"}})
    if "lists-everything" in BUGS:
        call("GET", "configmaps")
    if "reads-all-siblings" in BUGS:
        for sibling in list(caches["shops"]):
            call("GET", "deployments", sibling[0], "/" + sibling[1], tolerated=[404])
    if "waits-for-its-application" in BUGS:
        with contextlib.suppress(OSError):
            urllib.request.urlopen(f"http://{name}.{namespace}.svc:8080/health")


def reconcile(namespace, name):
    shop = caches["shops"].get((namespace, name))
    if shop is None:
        return
    if "deletionTimestamp" in shop["metadata"]:
        if "needs-its-parent" in BUGS:
            call("GET", "configmaps", namespace, "/parent")
        if "needs-its-namespace" in BUGS:
            call("POST", "configmaps", namespace, body=child(shop), tolerated=[409])
        call("DELETE", "clusterroles", rest=f"/shop-{name}", tolerated=[404])
        if "keeps-its-finalizer" not in BUGS:
            set_finalizers(shop, [])
        return
    if FINALIZER not in shop["metadata"].get("finalizers", []):
        set_finalizers(shop, [FINALIZER])
        return
    if "fails-in-its-handler" in BUGS:
        print("\x1b[31mERROR\x1b[0m the handler failed: KeyError", flush=True)
        return
    misbehave(shop, namespace, name)
    if "status" not in shop:
        call("POST", "clusterroles", body={"metadata": {"name": f"shop-{name}"}}, tolerated=[409])
    is_new = ensure_config(shop, namespace, name)
    ready = ensure_deployment(shop, namespace, name, is_new)
    ensure_password(shop, namespace, name)
    status = {"readyReplicas": ready} | ({"syncedAt": str(time.time())} if "writes-the-time" in BUGS else {})
    if "reports-readiness" in BUGS:
        status["phase"] = "Running"
    if shop.get("status") != status:
        call("PUT", "shops", namespace, f"/{name}/status", shop | {"status": status})


def poll():
    while not time.sleep(RETRY_SECONDS):
        for namespace, name in list(caches["shops"]):
            with contextlib.suppress(ApiError):
                call("GET", "configmaps", namespace, "/" + name)


class Defaulter(http.server.BaseHTTPRequestHandler):
    """The webhook, which gives a Shop a motto."""

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        patch = [{"op": "add", "path": "/spec/motto", "value": request["object"]["spec"].get("motto", "default")}]
        review["response"] = {"uid": request["uid"], "allowed": True, "patchType": "JSONPatch",
                              "patch": base64.b64encode(json.dumps(patch).encode()).decode()}
        body = json.dumps(review).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def serve_webhook(port):
    certificates = Path(os.environ["TMPDIR"], "k8s-webhook-server/serving-certs")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificates / "tls.crt", certificates / "tls.key")
    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Defaulter)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


def main():
    if (port := int(os.environ["WEBHOOK_PORT"])) and "serves-no-webhook" not in BUGS:
        threading.Thread(target=serve_webhook, args=[port], daemon=True).start()
    if "polls" in BUGS:
        threading.Thread(target=poll, daemon=True).start()
    for resource in caches:
        synced = threading.Event()
        threading.Thread(target=inform, args=[resource, synced], daemon=True).start()
        synced.wait()
    while True:
        shop = work.get()
        try:
            reconcile(*shop)
        except ApiError as error:
            print(shop, error, flush=True)
            if "retries-late" in BUGS and isinstance(error.args[0], Exception):
                time.sleep(LATE_RETRY_SECONDS)
            threading.Timer(RETRY_SECONDS, work.put, [shop]).start()


main()

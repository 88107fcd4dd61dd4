"""Generates cases that vary query parameters, headers, subresources and identities, in the format of `source`."""
import json
from typing import Callable, Iterator, NamedTuple

from . import objects, source
from .play import Json
from .schema import Resource

NAME = "compare-object"
LABEL = "compare"  # lists select by it: the two servers have other objects of their own
NODE = "compare-node"
GROUP = "compare.example.com"
# An API server connects to what these name. Pods stay unscheduled wherever their other subresources are asked for.
NEVER = {"proxy"}

FIELDS = ["metadata.name", "metadata.namespace", "metadata.uid", "metadata.labels", "name", "spec.nodeName", "spec.host", "spec.restartPolicy",
          "spec.schedulerName", "spec.serviceAccountName", "spec.hostNetwork", "spec.unschedulable", "spec.clusterIP", "spec.type",
          "spec.signerName", "spec.podName", "spec.driver", "spec.pool.name", "spec.replicas", "status.phase", "status.podIP", "status.podIPs",
          "status.nominatedNodeName", "status.replicas", "status.successful", "type", "reason", "source", "reportingComponent",
          "reportingController", "involvedObject.kind", "involvedObject.name", "regarding.kind", "regarding.name"]
PARAMETERS = {
    "limit": ["", "0", "-1", "1", "x", "1.5"], "continue": ["x", "e30"], "resourceVersion": ["0", "x", "-1"], "resourceVersionMatch": ["Exact", "x"],
    "timeoutSeconds": ["0", "-1", "x"], "timeout": ["10s", "x", "0"], "watch": ["false", "0"], "allowWatchBookmarks": ["true", "x"],
    "sendInitialEvents": ["true", "false"], "labelSelector": ["!", f"{LABEL}>x"], "fieldSelector": ["x", "metadata.name==x", ","],
    "pretty": ["true", "x"], "fieldValidation": ["", "Strict", "strict"], "fieldManager": ["", "x" * 129, "\x01"], "force": ["true", "false", "x"],
    "gracePeriodSeconds": ["", "0", "-1", "x"], "propagationPolicy": ["", "Orphan", "Foreground", "x"], "orphanDependents": ["true", "false", "x"],
    "dryRun": ["", "all"], "includeObject": ["None", "x"], "export": ["true"], "unknown": ["x"]}
VIEWS = ["Table", "PartialObjectMetadata", "PartialObjectMetadataList", "Status", "Unknown"]
ACCEPTS = [f"application/json;as={view};g=meta.k8s.io;v=v1{other}" for view in VIEWS for other in ("", ",application/json")] + [
    "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1beta1", "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v2",
    "application/json;as=Table", "application/json;g=meta.k8s.io;v=v1", "application/json;stream=watch", "application/json;q=0",
    "application/vnd.kubernetes.protobuf", "application/vnd.kubernetes.protobuf;as=PartialObjectMetadata;g=meta.k8s.io;v=v1",
    "application/vnd.kubernetes.protobuf;as=Table;g=meta.k8s.io;v=v1", "application/yaml", "application/yaml;q=0.5,application/json",
    "application/cbor", "application/*", "*/*", "text/plain", "text/html,*/*;q=0.8", "x", ""]
CONTENT_TYPES = ["application/json; charset=utf-8", "APPLICATION/JSON", "application/yaml", "application/merge-patch+json", "application/cbor",
                 "application/vnd.kubernetes.protobuf", "application/x-www-form-urlencoded", "text/plain", "x", ""]
BODIES = ["", " ", "null", "{}", "[]", "x", "# comment", "---"]
IDENTITIES = [f"system:node:{NODE} system:nodes", "system:node:other system:nodes", f"system:node:{NODE}", "somebody system:nodes", "somebody",
              "system:anonymous", "system:serviceaccount:golden-$case:default", "system:kube-scheduler", "system:kube-controller-manager",
              "system:kube-proxy", "somebody system:monitoring"]
# The kinds with which everything that does not depend on the kind is tried.
REPRESENTATIVES = {"configmaps", "pods", "deployments", "namespaces", "storageclasses", "widgets", "planets"}


class Subject(NamedTuple):
    """A resource, a good object of it, and the lines that must come before the object is created."""
    resource: Resource
    body: Json
    prelude: list[str] = []

    @property
    def collection(self) -> str:
        return self.resource.path("golden-$case")

    @property
    def path(self) -> str:
        return f"{self.collection}/{self.body['metadata']['name']}"

    def named(self, name: str) -> str:
        return json.dumps(self.body | {"metadata": self.body["metadata"] | {"name": name}})

    def requests(self) -> dict[str, str]:
        """A line for each verb. None of them changes anything."""
        patch = "{metadata: {annotations: {a: b}}}"
        return {"get": f"get {self.path}?", "list": f"get {self.collection}?labelSelector={LABEL}",
                "create": f"create {self.collection}?dryRun=All {self.named('compare-other')}",
                "update": f"update {self.path}?dryRun=All {json.dumps(self.body)}", "patch": f"merge {self.path}?dryRun=All {patch}",
                "apply": f"apply {self.path}?dryRun=All {json.dumps(self.body)}", "delete": f"delete {self.path}?dryRun=All",
                "deletecollection": f"delete {self.collection}?dryRun=All&labelSelector={LABEL}"}


def _with(**keys: object) -> str:
    return "with " + json.dumps(keys)


def _custom(plural: str, kind: str, namespaced: bool) -> Subject:
    resource = Resource(GROUP, "v1", plural, kind, namespaced, subresources=("status", "scale"))
    version = {"name": "v1", "served": True, "storage": True, "deprecated": not namespaced, "selectableFields": [{"jsonPath": ".spec.type"}],
               "subresources": {"status": {}, "scale": {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"}},
               "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True, "properties": {
                   "spec": {"type": "object", "properties": {"type": {"type": "string"}, "replicas": {"type": "integer"}}}}}}}
    spec = {"group": GROUP, "scope": "Namespaced" if namespaced else "Cluster", "names": {"plural": plural, "kind": kind}, "versions": [version]}
    prelude = [f"create customresourcedefinitions/{plural}.{GROUP} {json.dumps({'spec': spec})}",
               f"get {resource.path('golden-$case')}", _with(poll={"code": 200}, ignoreBody=True)]
    metadata = {"name": NAME, "labels": {LABEL: "yes"}}
    return Subject(resource, {"apiVersion": resource.api_version, "kind": kind, "metadata": metadata, "spec": {"replicas": 1}}, prelude)


def _subjects() -> Iterator[Subject]:
    recorded = objects.recorded()
    for resource in objects.compared():
        candidates = [body for body in recorded.get(resource.path("").replace("/namespaces//", "/"), []) if "nodeName" not in body.get("spec", {})
                      or resource.plural != "pods"]
        if candidates and resource.plural != "customresourcedefinitions":
            body = json.loads(json.dumps(candidates[0]).replace(objects.NAMESPACE, "golden-$case"))
            name = body["metadata"]["name"] if resource.plural in ("ipaddresses", "clustertrustbundles") else NAME
            metadata = {"name": name, "labels": {LABEL: "yes"}}
            yield Subject(resource, body | {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata})
    yield _custom("widgets", "Widget", True)
    yield _custom("planets", "Planet", False)


def _query(subject: Subject) -> Iterator[str]:
    requests = subject.requests()
    for field in FIELDS:
        for verb in ("list", "deletecollection"):
            yield f"{requests[verb]}&fieldSelector={field}!=x"
        yield f"{requests['list']}&fieldSelector={field}="
    if subject.resource.plural not in REPRESENTATIVES:
        return
    for name, values in PARAMETERS.items():
        for value in values:
            for verb, request in requests.items():
                if name != "dryRun" or verb != "deletecollection":
                    yield from (request, _with(query={name: value}))
    yield from _paging(subject)


def _paging(subject: Subject) -> Iterator[str]:
    """Later pages show the objects as they were at the first."""
    for name in "bcdf":
        yield f"create {subject.collection} {subject.named(f'compare-page-{name}')}"
    lists = [f"get {subject.collection}?limit=2&labelSelector={LABEL}"] + [f"get {subject.collection}?limit=2"] * subject.resource.namespaced
    for index, request in enumerate(lists):
        yield from (request, _with(save={f"next{index}": "metadata/continue", "version": "metadata/resourceVersion"}))
    yield f"merge {subject.collection}/compare-page-c {{metadata: {{labels: {{{LABEL}: null}}}}}}"
    yield f"delete {subject.collection}/compare-page-d"
    yield f"create {subject.collection} {subject.named('compare-page-e')}"
    for index, request in enumerate(lists):
        following = f"{request}&continue=${{next{index}}}"
        yield from (following, _with(save={"last": "metadata/continue"}), f"{request}&continue=${{last}}")
        for query in ({"limit": "0"}, {"limit": "3"}, {"resourceVersion": "0"}, {"resourceVersion": "${version}"}, {"labelSelector": f"{LABEL}=no"},
                      {"fieldSelector": "metadata.name=compare-page-d"}):
            yield from (following, _with(query=query))
        for query in ({}, {"resourceVersionMatch": "Exact"}, {"resourceVersionMatch": "Exact", "limit": "0"}):
            yield from (f"{request}&resourceVersion=${{version}}", _with(query=query))
        yield from (request, _with(query={"limit": "4"}), request, _with(query={"limit": "5"}), f"{request}&resourceVersion=0")


def _headers(subject: Subject) -> Iterator[str]:
    requests = subject.requests()
    yield from requests.values()  # for their warnings
    if subject.resource.plural in REPRESENTATIVES:
        others = [f"get {subject.collection}/compare-missing"]
        others += [f"get {subject.path}/{name}" for name in ("status", "scale") if name in subject.resource.subresources]
        for accept in ACCEPTS:
            for request in [*requests.values(), *others]:
                yield from (request, _with(headers={"Accept": accept}, keepHeaders=["Content-Type"]))
        for content_type in CONTENT_TYPES:
            for request in (requests["create"], requests["update"], requests["patch"], requests["delete"] + " {}"):
                yield from (request, _with(headers={"Content-Type": content_type}))
        for body in BODIES:
            for verb in ("create", "update", "delete"):
                for content_type in ("application/json", "application/yaml"):
                    yield from (requests[verb], _with(raw=body, headers={"Content-Type": content_type}))
            for verb in ("patch", "apply"):
                yield from (requests[verb], _with(raw=body))
    yield f"merge {subject.path} {{metadata: {{finalizers: [unqualified, example.com/hold]}}}}"
    yield from (f"delete {subject.path}", f"delete {subject.path}", requests["patch"], requests["deletecollection"])


def _subresources(subject: Subject) -> Iterator[str]:
    resource = subject.resource
    name = subject.body["metadata"]["name"]
    elsewhere = resource._replace(namespaced=not resource.namespaced).path("golden-$case")
    paths = [elsewhere + f"?labelSelector={LABEL}&", f"{elsewhere}/{name}?", f"{elsewhere}/{name}/status?", f"{subject.path}/status/more?"]
    for below in sorted({*resource.subresources, "status", "scale", "unknown"} - NEVER):
        paths += [f"{subject.path}/{below}?", f"{subject.collection}/compare-missing/{below}?"]
    for path in paths:
        yield f"get {path}"
        for verb in ("create", "update"):
            yield f"{verb} {path}dryRun=All {json.dumps(subject.body)}"
        yield from (f"merge {path}dryRun=All {{}}", f"delete {path}dryRun=All")
    if resource.plural == "pods":
        for accept in ("*/*", "application/json", "application/vnd.kubernetes.protobuf", "text/plain"):
            yield from (f"get {subject.path}/log", _with(headers={"Accept": accept}, keepHeaders=["Content-Type"]))
        for query in ("container=unknown", "follow=true", "previous=true", "tailLines=-1", "tailLines=x", "limitBytes=0", "sinceSeconds=0",
                      "sinceTime=x", "sinceSeconds=1&sinceTime=2001-01-01T00:00:00Z", "stream=Stdout"):
            yield f"get {subject.path}/log?{query}"


def _reviews() -> Iterator[str]:
    attributes = {"resourceAttributes": {"verb": "get", "resource": "nodes", "name": NODE}}
    for path, spec in {"authentication.k8s.io/v1/selfsubjectreviews": None, "authentication.k8s.io/v1/tokenreviews": {"token": "x"},
                       "authorization.k8s.io/v1/selfsubjectaccessreviews": attributes,
                       "authorization.k8s.io/v1/subjectaccessreviews": attributes | {"user": "somebody"},
                       "authorization.k8s.io/v1/selfsubjectrulesreviews": {"namespace": "default"}}.items():
        yield f"create /apis/{path} {json.dumps({'spec': spec} if spec else {})}"
    yield "create serviceaccounts/default/token {spec: {}}"
    yield "create pods/compare-user/eviction?dryRun=All {apiVersion: policy/v1, kind: Eviction, metadata: {name: compare-user}}"
    yield from (f"get /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{name}" for name in (NODE, "other"))


def _identities(subject: Subject) -> Iterator[str]:
    """Besides the object, there is a node with a pod that refers to objects of that name, and an object named as the node."""
    resource = subject.resource
    if resource.plural != "nodes":
        yield f"create nodes/{NODE} {{}}"
    volumes = [{"name": "a", "secret": {"secretName": NAME}}, {"name": "b", "configMap": {"name": NAME}},
               {"name": "c", "persistentVolumeClaim": {"claimName": NAME}}]
    spec = {"nodeName": NODE, "containers": [{"name": "a", "image": "a"}], "volumes": volumes,
            "resourceClaims": [{"name": "a", "resourceClaimName": NAME}]}
    yield f"create pods/compare-user {json.dumps({'spec': spec})}"
    yield f"create {subject.collection} {subject.named(NODE)}"
    yield from (f"as {IDENTITIES[0]}", "get pods/compare-user", _with(poll={"code": 200}))
    own = f"{subject.collection}/{NODE}"
    requests = [*subject.requests().values(), f"get {own}", f"merge {own}?dryRun=All {{}}", f"delete {own}?dryRun=All",
                f"create {subject.collection}?dryRun=All {subject.named(NODE)}"]
    for selector in (f"metadata.name={NAME}", f"metadata.name={NODE}", f"spec.nodeName={NODE}"):
        requests.append(f"get {subject.collection}?labelSelector={LABEL}&fieldSelector={selector}")
    if "status" in resource.subresources:
        requests += [f"get {subject.path}/status", f"merge {subject.path}/status?dryRun=All {{}}", f"merge {own}/status?dryRun=All {{}}"]
    if resource.plural == "nodes":
        requests += [f"get {path}" for path in ("/api", "/apis/apps", "/version", "/healthz", "/metrics", "/openapi/v3")]
        requests = [line for request in requests for line in ([request, _with(ignoreBody=True)] if "/nodes" not in request else [request])]
        requests += _reviews()
    for identity in IDENTITIES:
        yield f"as {identity}"
        yield from requests


DIMENSIONS: dict[str, Callable[[Subject], Iterator[str]]] = {
    "query": _query, "headers": _headers, "subresources": _subresources, "identities": _identities}


def cases(dimension: str, kinds: list[str] | None) -> Iterator[Json]:
    """A case for each kind, in one dimension or in `all`."""
    subjects = [subject for subject in _subjects() if not kinds or subject.resource.plural in kinds]
    for name in DIMENSIONS if dimension == "all" else [dimension]:
        for subject in subjects:
            resource = subject.resource
            lines = [f"== {name}-{resource.plural}{'-v2' * (resource.group == 'events.k8s.io')}", *subject.prelude,
                     f"create {subject.collection} {json.dumps(subject.body)}"]
            if resource.plural in objects.CONDITIONED:
                lines += [f"get {subject.path}", _with(poll={"path": "status/conditions"})]
            yield from source.cases("\n".join([*lines, *DIMENSIONS[name](subject)]))


def described(step: Json) -> str:
    """A request in one line, without its namespace and body."""
    path = step["path"].split("/namespaces/golden-", 1)
    place = path[0] if len(path) == 1 else "NS/" + path[1].partition("/")[2]
    extras = {**step.get("query", {}), **step.get("headers", {})} | ({"raw": step["raw"]} if "raw" in step else {})
    return " ".join([step["method"], place, *(f"{name}={value[:80]!r}" for name, value in extras.items())])

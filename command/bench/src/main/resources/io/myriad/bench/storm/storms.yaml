# The built-in storms, each in the format of `myriad bench storm --agent`. Storm has their names.
scans:
  requests:
    - {verb: list, resource: pods, fieldSelector: "status.phase!=Running,status.phase!=Pending,status.phase!=Succeeded"}
accounts:
  accounts: 500
  requests:
    - {verb: list, resource: pods, fieldSelector: "status.phase!=Running,status.phase!=Pending,status.phase!=Succeeded"}
lists:
  requests:
    - {verb: list, resource: pods}
gzip:
  requests:
    - {verb: list, resource: pods, format: json, gzip: true}
pages:
  requests:
    - {verb: list, resource: pods, format: table, limit: 500}
initial-events:
  requests:
    - {verb: watch, resource: pods, reopen: true}
rewrites:
  requests:
    - {verb: update, resource: configmaps, name: large-$(INDEX), paddingBytes: 500000, object: {kind: ConfigMap, data: {count: $(COUNT), padding: $(PADDING)}}}
patches:
  requests:
    - {verb: patch, resource: configmaps, name: large-$(INDEX), paddingBytes: 500000, object: {kind: ConfigMap, data: {count: $(COUNT), padding: $(PADDING)}}, patch: {data: {count: $(COUNT)}}}
applies:
  requests:
    - {verb: apply, resource: configmaps, name: keys-$(INDEX), dataKeys: 2000, object: {kind: ConfigMap, data: {count: $(COUNT)}}}
large-object:
  requests:
    - {verb: watch, resource: configmaps, namespace: $(NAMESPACE)}
  change: {verb: update, resource: configmaps, name: watched, every: 1s, paddingBytes: 500000, object: {kind: ConfigMap, data: {padding: $(PADDING)}}}
events:
  requests:
    - verb: create
      resource: events
      name: failure-$(INDEX)-$(COUNT)
      object:
        kind: Event
        type: Warning
        reason: Unhealthy
        message: "Readiness probe failed: connection refused"
        involvedObject: {apiVersion: v1, kind: Pod, namespace: $(NAMESPACE), name: agent-$(INDEX)}
connections:
  requests:
    - {verb: get, resource: serviceaccounts, namespace: $(NAMESPACE), name: default, newConnection: true}
gets:
  requests:
    - {verb: get, resource: nodes, name: $(NODE_NAME), format: json}
openapi:
  requests:
    - {verb: get, path: /openapi/v2, format: json}
kube-proxy:
  requests:
    - {verb: watch, resource: services, labelSelector: "!service.kubernetes.io/service-proxy-name", resume: true}
    - {verb: watch, apiVersion: discovery.k8s.io/v1, resource: endpointslices, labelSelector: "!service.kubernetes.io/headless", resume: true}
    - {verb: watch, resource: nodes, fieldSelector: metadata.name=$(NODE_NAME)}
  change:
    verb: update
    apiVersion: discovery.k8s.io/v1
    resource: endpointslices
    name: changing
    every: 5s
    object: {kind: EndpointSlice, addressType: IPv4, endpoints: [{addresses: [192.0.2.1], hostname: pod-$(COUNT)}]}
waves:
  waves: 5
  requests:
    - {verb: list, resource: pods, limit: 500}
endpoints:
  requests:
    - {verb: watch, resource: configmaps, namespace: $(NAMESPACE)}
  change: {verb: create, resource: configmaps, name: endpoint-$(COUNT), every: 5ms, paddingBytes: 1000, object: {kind: ConfigMap, data: {padding: $(PADDING)}}}
dead-webhook:
  requests:
    - {verb: apply, apiVersion: coordination.k8s.io/v1, resource: leases, name: leader-$(INDEX), every: 2s, object: {kind: Lease, spec: {holderIdentity: holder-$(COUNT)}}}
conversion:
  requests:
    - {verb: watch, apiVersion: bench.myriad.io/v2, resource: workloads}

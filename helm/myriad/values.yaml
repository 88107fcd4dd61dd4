# Every value, with its default. values.schema.json refuses what is not here.

nameOverride: ""
fullnameOverride: ""

image:
  # Images are REGISTRY/store, REGISTRY/apiserver and so on. The default is no registry: these images are never pulled, and
  # `docker/images` loads them into the nodes. With the defaults, the chart uses the images that this command recorded last.
  registry: myriad
  # Defaults to the recorded tag, or else to the chart's appVersion.
  tag: ""
  # Pins images by their names, such as {store: "sha256:...", cli: "sha256:..."}.
  digests: {}
  pullPolicy: IfNotPresent
  pullSecrets: []
  # Whether to check that a node has the images that are never pulled. This needs the permission to list nodes.
  verify: true

# The version of Kubernetes that is served, such as "1.35"; the latest if empty. Raise it by one minor version at a time.
kubernetesVersion: ""

# How much the services ask for: small, medium or large, see sizes.yaml. `resources` of a service wins, entry by entry.
size: small

store:
  # 1, 3 or 5 members. Before you lower it, remove members with `myriad scale cluster`.
  replicas: 3
  # Whether to upgrade while one member of three is not ready. Writes then stop while another one is replaced.
  allowQuorumLoss: false
  persistence:
    enabled: true
    # It can be raised if the storage class allows expansion.
    size: 10Gi
    # Empty: the cluster's default.
    storageClass: ""
  # An existing etcd, which is used instead of the store.
  external:
    # Such as [https://etcd.example.com:2379].
    endpoints: []
    # For https: a Secret with ca.crt, tls.crt and tls.key.
    secretName: ""
  # The other services have the following values too.
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []
  # Replaces the default, which prefers to spread the replicas over nodes.
  affinity: {}
  # As in a pod. Without a labelSelector, a constraint counts the pods of this service.
  topologySpreadConstraints: []
  # As in a pod's containers and initContainers.
  extraContainers: []
  extraInitContainers: []
  # File names and contents. They are kept in a Secret and mounted at /etc/myriad, where extraFlags can name them.
  files: {}
  # As in a pod's env, volumes and volumeMounts.
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

apiserver:
  replicas: 2
  # How many new API servers an upgrade starts before it stops old ones: a number, or a percentage of the replicas.
  maxSurge: 1
  service:
    type: ClusterIP
    port: 443
    # For the types NodePort and LoadBalancer; 0: the cluster chooses one.
    nodePort: 0
    annotations: {}
    labels: {}
    # Further fields of the Service's spec, such as loadBalancerSourceRanges.
    spec: {}
  # With a host, there is an Ingress. Its controller must pass TLS through.
  ingress:
    host: ""
    className: ""
    annotations: {}
  # More names or addresses under which clients reach it, for its certificate.
  hosts: []
  # IPv4 address or DNS name, and port, at which real nodes reach it, such as 192.0.2.10:30443 or api.example.com:443.
  endpoint: ""
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []
  extraContainers: []
  extraInitContainers: []
  files: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

controller:
  replicas: 2
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []
  extraContainers: []
  extraInitContainers: []
  files: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

scheduler:
  replicas: 2
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []
  extraContainers: []
  extraInitContainers: []
  files: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

hollowNodes:
  # The number of simulated nodes in the default pool; 0: none, for a control plane with real nodes or only other pools.
  nodes: 10
  # Further nodes, as described in docs/node-pools.md, such as [{name: gpu, count: 4, resources: {nvidia.com/gpu: 8}}].
  pools: []
  # The number of processes that share the nodes. Unless it is set, there is one, or none without nodes and pools.
  replicas: null
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []
  extraContainers: []
  extraInitContainers: []
  files: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# The live dashboard, which browsers reach through `kubectl port-forward`. Grafana's dashboards are the value `dashboards`.
dashboard:
  enabled: false
  # Lets the page fail and recover simulated nodes.
  actions: false
  resources: {}
  javaOptions: ""
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: []
  extraContainers: []
  extraInitContainers: []

# The network of the services of the control plane that is installed, not of the cluster that it runs in.
serviceClusterIPRange: 10.96.0.0/16

pki:
  # The keys outlive the release, as the stores' data does: in a claim of the stores' storage class, so that `helm uninstall`
  # leaves only claims. Without this claim, or without the stores' claims, it leaves the Secret with the keys instead.
  persistence:
    enabled: true
    size: 1Gi
  # When to renew the certificates that expire within 90 days.
  renewalSchedule: "17 3 * * 0"
  # A Secret of the type kubernetes.io/tls with an existing CA, such as cert-manager's, that a new release takes as its cluster CA.
  caSecretName: ""
  # A Secret of that type with a certificate that the API servers present to clients that ask for one of its DNS names.
  servingSecretName: ""

# Verified snapshots, in a claim of their own. They need the release's own store, with persistence.
backup:
  enabled: true
  interval: 6h
  keep: 12
  # Public keys of age, such as [age1...], for which the archives are encrypted.
  recipients: []
  persistence:
    size: 10Gi
    # Empty: that of the store.
    storageClass: ""
  # For a sidecar that copies the volume `backups` elsewhere.
  extraContainers: []
  extraVolumes: []

guard:
  # A ValidatingAdmissionPolicy refuses changes that would lose the store's data, also under Argo CD and in `helm rollback`.
  # It needs Kubernetes 1.30, and the permission to create that cluster-wide object.
  enabled: true

podDisruptionBudget:
  enabled: true

roleEvents:
  # The leading controller and scheduler publish their pod's name in the ConfigMap NAME-leaders of the host cluster.
  enabled: true

networkPolicy:
  # Only API servers and members reach the stores, and no port is open that nobody needs. It takes a network plugin that knows policies.
  enabled: true
  # Who else may reach the stores, for example to save snapshots: a list of peers as in a NetworkPolicy's `from`. A client certificate is needed as well.
  storeClients: []

monitoring:
  # prefixed: the jobs are myriad-apiserver and so on, which leaves the rules and dashboards of kube-prometheus-stack unaffected.
  # plain: they are apiserver, store, controller, scheduler and hollow-nodes, as in chart 0.2.
  # auto: prefixed for a new release; an upgraded one keeps its names.
  jobNames: auto

# For the Prometheus Operator, whose definitions must be there. `labels` are those that your Prometheus selects by.
serviceMonitors:
  enabled: false
  labels: {}
prometheusRules:
  enabled: false
  labels: {}

dashboards:
  # A ConfigMap for each dashboard, with the label that Grafana's sidecar looks for.
  enabled: false

# For all objects of the chart, including pods.
commonLabels: {}
serviceAccountAnnotations: {}

# Leaves out the user and group 10001, for hosts such as OpenShift that assign a user and an fsGroup.
hostAssignsUser: false
# Fields that override the chart's, in all pods.
podSecurityContext: {}
podAnnotations: {}
podLabels: {}
priorityClassName: ""

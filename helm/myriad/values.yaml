# Every value, with its default. values.schema.json refuses what is not here.

nameOverride: ""
fullnameOverride: ""

image:
  # Images are REGISTRY/store, REGISTRY/apiserver, ... as docker/*.Dockerfile makes them.
  registry: myriad
  # Defaults to the chart's appVersion, which is the version of the images that this repository builds.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# How much the services ask for: small, medium or large, see sizes.yaml. `resources` of a service wins, entry by entry.
size: small

store:
  # 1 or 3 members. It cannot be changed later by changing this value.
  replicas: 3
  persistence:
    enabled: true
    size: 10Gi
    # Empty: the cluster's default.
    storageClass: ""
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

apiserver:
  replicas: 2
  service:
    type: ClusterIP
    port: 443
    # For the types NodePort and LoadBalancer; 0: the cluster chooses one.
    nodePort: 0
  # More names or addresses under which clients reach it, for its certificate.
  hosts: []
  # Address and port at which nodes outside of the cluster reach it, such as 192.0.2.10:30443, for real nodes that join with kubeadm.
  endpoint: ""
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

controller:
  replicas: 2
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

scheduler:
  replicas: 2
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

hollowNodes:
  # How many simulated nodes; 0: none, for a control plane with real ones.
  nodes: 10
  resources: {}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

# The network of the services of the control plane that is installed, not of the cluster that it runs in.
serviceClusterIPRange: 10.96.0.0/16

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

# For the Prometheus Operator, whose definitions must be there. `labels` are those that your Prometheus selects by.
serviceMonitors:
  enabled: false
  labels: {}
prometheusRules:
  enabled: false
  labels: {}

dashboards:
  # ConfigMaps with the label that Grafana's sidecar looks for.
  enabled: false

podAnnotations: {}
podLabels: {}
priorityClassName: ""

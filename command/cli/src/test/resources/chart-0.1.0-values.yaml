# The defaults of the chart's version 0.1.0.

nameOverride: ""
fullnameOverride: ""

image:
  # Images are REGISTRY/store, REGISTRY/apiserver, ... as docker/*.Dockerfile makes them.
  registry: myriad
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

store:
  # 1 or 3 members. It cannot be changed later by changing this value.
  replicas: 3
  persistence:
    enabled: true
    size: 10Gi
    # Empty: the cluster's default.
    storageClass: ""
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 2Gi}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

apiserver:
  replicas: 2
  service:
    type: ClusterIP
    port: 443
  # More names or addresses under which clients reach it, for its certificate.
  hosts: []
  resources:
    requests: {cpu: 500m, memory: 768Mi}
    limits: {memory: 4Gi}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

controller:
  replicas: 2
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

scheduler:
  replicas: 2
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

hollowNodes:
  # How many simulated nodes; 0: none, for a control plane with real ones.
  nodes: 10
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 2Gi}
  javaOptions: ""
  extraFlags: []
  nodeSelector: {}
  tolerations: []

# The network of the services of the control plane that is installed, not of the cluster that it runs in.
serviceClusterIPRange: 10.96.0.0/16

podDisruptionBudget:
  enabled: true

roleEvents:
  # Controllers and schedulers tell the cluster that they run in which replica has the role, in the ConfigMap NAME-leaders; for people only.
  enabled: true

dashboards:
  # ConfigMaps with the label that Grafana's sidecar looks for.
  enabled: false

podAnnotations: {}
podLabels: {}
priorityClassName: ""

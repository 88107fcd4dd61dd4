# What `size` stands for: the resources of each service, unless its own `resources` say otherwise. A limit on the processor would only slow a service down, so there is none.
# small: a first look, or a few dozen nodes. All pods together ask for 0.2 processors, and use more when they are free.
small:
  store: {requests: {cpu: 20m, memory: 192Mi}, limits: {memory: 2Gi}}
  apiserver: {requests: {cpu: 40m, memory: 256Mi}, limits: {memory: 4Gi}}
  controller: {requests: {cpu: 10m, memory: 160Mi}, limits: {memory: 1Gi}}
  scheduler: {requests: {cpu: 10m, memory: 160Mi}, limits: {memory: 1Gi}}
  hollowNodes: {requests: {cpu: 20m, memory: 160Mi}, limits: {memory: 2Gi}}
  dashboard: {requests: {cpu: 10m, memory: 160Mi}, limits: {memory: 1Gi}}
# medium: hundreds of nodes.
medium:
  store: {requests: {cpu: 250m, memory: 512Mi}, limits: {memory: 2Gi}}
  apiserver: {requests: {cpu: 500m, memory: 768Mi}, limits: {memory: 4Gi}}
  controller: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 1Gi}}
  scheduler: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 1Gi}}
  hollowNodes: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}
  dashboard: {requests: {cpu: 20m, memory: 256Mi}, limits: {memory: 1Gi}}
# large: thousands of nodes.
large:
  store: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 8Gi}}
  apiserver: {requests: {cpu: "2", memory: 4Gi}, limits: {memory: 12Gi}}
  controller: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 4Gi}}
  scheduler: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 4Gi}}
  hollowNodes: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 4Gi}}
  dashboard: {requests: {cpu: 100m, memory: 600Mi}, limits: {memory: 2Gi}}

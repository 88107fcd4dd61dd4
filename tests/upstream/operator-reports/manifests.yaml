# What all operators share. `run` fills in the memory limit and appends the roles.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.reports.example.com}
spec:
  group: reports.example.com
  names: {plural: widgets, kind: Widget}
  scope: Namespaced
  versions:
  - name: v1
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    served: true
    storage: true
    subresources: {status: {}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: parts.reports.example.com}
spec:
  group: reports.example.com
  names: {plural: parts, kind: Part}
  scope: Namespaced
  versions:
  - name: v1
    schema:
      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    served: true
    storage: true
    subresources: {status: {}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator, namespace: operator-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: operator-system}
spec:
  selector:
    matchLabels: {name: operator}
  template:
    metadata:
      labels: {name: operator}
    spec:
      serviceAccountName: operator
      containers:
      - name: operator
        image: example.com/operator
        resources:
          limits: {memory: $memory_limit}

apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: shops.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: shops, kind: Shop}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: shop-operator}
rules:
  - {apiGroups: [example.com], resources: [shops, shops/status], verbs: [list, watch, update]}
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [get, list, watch, create, update, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [create]}
  - {apiGroups: [""], resources: [services], verbs: [patch]}
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, create, update]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [create, delete]}
  - {apiGroups: [batch], resources: [jobs], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: shop-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator}
subjects: [{kind: ServiceAccount, name: shop-operator, namespace: shop-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-operator, namespace: shop-system}
spec:
  selector: {matchLabels: {app: shop-operator}}
  template:
    metadata: {labels: {app: shop-operator}}
    spec:
      serviceAccountName: shop-operator
      containers: [{name: manager, image: shop-operator, resources: {limits: {memory: 64Mi}}}]

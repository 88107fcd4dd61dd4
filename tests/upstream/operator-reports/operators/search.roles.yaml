apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: operator}
rules:
- {apiGroups: [reports.example.com], resources: [widgets, widgets/status], verbs: [get, list, watch, update]}
- {apiGroups: [reports.example.com], resources: [parts], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operator}
subjects: [{kind: ServiceAccount, name: operator, namespace: operator-system}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}

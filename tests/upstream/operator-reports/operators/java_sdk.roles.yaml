apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operator, namespace: jobs}
rules:
- {apiGroups: [reports.example.com], resources: [widgets, widgets/status], verbs: [get, list, watch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operator, namespace: jobs}
subjects: [{kind: ServiceAccount, name: operator, namespace: operator-system}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator}

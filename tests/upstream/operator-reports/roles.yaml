apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: operator}
rules:
- {apiGroups: [reports.example.com], resources: [widgets, widgets/status], verbs: [get, list, watch, update]}
- {apiGroups: [reports.example.com], resources: [parts], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [""], resources: [configmaps, persistentvolumeclaims, pods, secrets, services], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [apps], resources: [deployments, statefulsets], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operator}
subjects: [{kind: ServiceAccount, name: operator, namespace: operator-system}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}

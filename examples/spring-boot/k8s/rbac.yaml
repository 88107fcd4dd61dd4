apiVersion: v1
kind: ServiceAccount
metadata: {name: budgets, namespace: operators}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: budgets}
rules:
- {apiGroups: [apps], resources: [deployments], verbs: [list, watch]}
- {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: budgets}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: budgets}
subjects: [{kind: ServiceAccount, name: budgets, namespace: operators}]

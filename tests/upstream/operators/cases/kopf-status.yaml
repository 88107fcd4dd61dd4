# The permission that kopf's example needs beyond the documented roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: status}
rules: [{apiGroups: [kopf.dev], resources: [kopfexamples/status], verbs: [patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: status}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: status}
subjects: [{kind: ServiceAccount, name: kopfexample-account}]

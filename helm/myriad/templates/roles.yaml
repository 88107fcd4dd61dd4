{{- if .Values.roleEvents.enabled }}
{{- /* Permissions of controllers and schedulers in the host cluster: the Lease's holder names itself in a ConfigMap. */ -}}
{{- $name := include "myriad.fullname" . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-roles
  labels: {{- include "myriad.labels" (list . "roles") | nindent 4 }}
  {{- with .Values.serviceAccountAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-roles
  labels: {{- include "myriad.labels" (list . "roles") | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, watch, update], resourceNames: [{{ $name }}-leaders]}
  # Creation cannot be restricted to a name.
  - {apiGroups: [""], resources: [configmaps], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-roles
  labels: {{- include "myriad.labels" (list . "roles") | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-roles}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-roles, namespace: {{ .Release.Namespace }}}
{{- end }}

{{- /*
The host cluster refuses the changes that would lose the store's data, whoever makes them. Checks in templates cannot do that: they need
`lookup`, which finds nothing under Argo CD or `helm template`, and `helm rollback` renders no template.
*/ -}}
{{- if and (ne (toString (.Values.guard).enabled) "false") (not (include "myriad.externalStore" .)) }}
{{- $name := include "myriad.fullname" . }}
{{- $policy := printf "%s.%s.myriad.io" $name (default "default" .Release.Namespace) }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
  labels: {{- include "myriad.labels" (list . "guard") | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}}
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale], resourceNames: [{{ $name }}-store]}
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments], resourceNames: [{{ $name }}-apiserver]}
  variables:
    # The command gives this annotation a new value when it has removed the members from the store.
    - name: removed
      expression: >-
        object.metadata.?annotations[?'myriad.io/members-removed-at'].orValue('') != ''
        && object.metadata.annotations['myriad.io/members-removed-at'] != oldObject.metadata.?annotations[?'myriad.io/members-removed-at'].orValue('')
  validations:
    - expression: >-
        request.resource.resource != 'statefulsets' || variables.removed || object.spec.?replicas.orValue(0) >= oldObject.spec.?replicas.orValue(0)
      message: >-
        fewer replicas would stop voting members of the store; first run:
        myriad scale cluster --stores N --release {{ .Release.Name }} --namespace {{ .Release.Namespace }}
    - expression: >-
        request.resource.resource != 'deployments' || object.metadata.?annotations[?'myriad.io/store'].orValue('own') == 'own'
      message: store.external cannot be set after the installation, because the API servers would lose the store's data; install a new release
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $policy }}
  labels: {{- include "myriad.labels" (list . "guard") | nindent 4 }}
spec:
  policyName: {{ $policy }}
  validationActions: [Deny]
{{- end }}

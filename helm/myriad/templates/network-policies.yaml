{{- $policy := default dict .Values.networkPolicy -}}
{{- if ne (toString $policy.enabled) "false" }}
{{- $name := include "myriad.fullname" . -}}
{{- $services := fromYaml (include "myriad.services" .) -}}
{{- if $services.store }}
# All data is in the stores: API servers, the backups and the other members reach them, and the clients in networkPolicy.storeClients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-store
  labels: {{- include "myriad.labels" (list . "store") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "myriad.selector" (list . "store") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 2379}]
      from:
        - podSelector:
            matchLabels: {{- include "myriad.selector" (list . "apiserver") | nindent 14 }}
        {{- if include "myriad.hasBackups" . }}
        - podSelector:
            matchLabels: {{- include "myriad.selector" (list . "backup") | nindent 14 }}
        {{- end }}
        {{- with $policy.storeClients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    - ports: [{port: 2380}]
      from:
        - podSelector:
            matchLabels: {{- include "myriad.selector" (list . "store") | nindent 14 }}
    # Health, and metrics for those who show a certificate.
    - ports: [{port: 2381}, {port: 8081}]
{{- end }}
{{- range $component, $service := omit $services "store" }}
---
# Both ports authenticate their clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-{{ $component }}
  labels: {{- include "myriad.labels" (list $ $component) | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "myriad.selector" (list $ $component) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: {{ $service.secure }}}, {port: {{ $service.management }}}]
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-certificates
  labels: {{- include "myriad.labels" (list . "certificates") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "myriad.selector" (list . "certificates") | nindent 6 }}
  policyTypes: [Ingress]
{{- end }}

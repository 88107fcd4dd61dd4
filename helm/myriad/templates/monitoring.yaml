{{- /* For the Prometheus Operator. The label "release" tells installations apart. */ -}}
{{- $name := include "myriad.fullname" . -}}
{{- $services := fromYaml (include "myriad.services" .) -}}
{{- $prefixed := eq (include "myriad.jobNames" .) "prefixed" -}}
{{- if (.Values.serviceMonitors).enabled }}
{{- range $component, $service := $services }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}-{{ $component }}
  labels: {{- include "myriad.labelsWith" (list $ $component $.Values.serviceMonitors.labels) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "myriad.selector" (list $ $component) | nindent 6 }}
  endpoints:
    - port: management
      path: /actuator/prometheus
      scheme: https
      tlsConfig:
        serverName: {{ $name }}-component
        ca: {secret: {name: {{ $name }}-pki, key: ca.crt}}
        cert: {secret: {name: {{ $name }}-pki, key: monitoring.crt}}
        keySecret: {name: {{ $name }}-pki, key: monitoring.key}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ ternary "myriad-" "" $prefixed }}{{ $component }}}
        - {action: replace, targetLabel: release, replacement: {{ $.Release.Name | quote }}}
      {{- if $prefixed }}
      metricRelabelings:
        - {action: replace, sourceLabels: [__name__], regex: "({{ include "myriad.renamedMetrics" $ }})", targetLabel: __name__, replacement: "myriad_${1}"}
      {{- end }}
{{- if not (has $component (list "store" "hollow-nodes")) }}
---
# Only for Prometheus. The API servers' other Service may be exposed outside the cluster.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $component }}{{ if eq $component "apiserver" }}-metrics{{ end }}
  labels: {{- include "myriad.labels" (list $ $component) | nindent 4 }}
spec:
  clusterIP: None
  ports:
    {{- if ne $component "apiserver" }}
    - {name: https, port: {{ $service.secure }}, targetPort: https}
    {{- end }}
    - {name: management, port: {{ $service.management }}}
  selector: {{- include "myriad.selector" (list $ $component) | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
{{- if (.Values.prometheusRules).enabled }}
{{- $rules := include "myriad.queries" (list . (.Files.Get "rules.yml")) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- include "myriad.labelsWith" (list . "alerts" .Values.prometheusRules.labels) | nindent 4 }}
spec:
  groups:
    {{- range (fromYaml (regexReplaceAll "\\bjob=~?\"[^\"]+\"" $rules (printf "${0},release=\"%s\"" .Release.Name))).groups }}
    {{- if or (hasKey $services .name) (and (eq .name "backup") (include "myriad.hasBackups" $)) (not (has .name (list "store" "controller" "scheduler" "hollow-nodes" "backup"))) }}
    - {{- toYaml . | nindent 6 }}
    {{- end }}
    {{- end }}
{{- end }}

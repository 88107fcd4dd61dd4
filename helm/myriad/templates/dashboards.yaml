{{- /*
Grafana's sidecar writes the keys of all ConfigMaps into one directory, and Grafana stops provisioning it if two dashboards have the same
uid or title. All three therefore name the release.
*/ -}}
{{- if .Values.dashboards.enabled }}
{{- $name := include "myriad.fullname" . }}
{{- $release := printf "%s/%s" .Release.Namespace .Release.Name }}
{{- range $path, $content := .Files.Glob "dashboards/*.json" }}
{{- $dashboard := mustFromJson (include "myriad.queries" (list $ (toString $content))) }}
{{- $_ := set $dashboard "uid" (printf "%s-%s" $dashboard.uid (sha256sum $release | trunc 8)) }}
{{- $_ := set $dashboard "title" (printf "%s (%s)" $dashboard.title $release) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard-{{ base $path | trimSuffix ".json" }}
  labels: {{- include "myriad.labelsWith" (list $ "dashboards" (dict "grafana_dashboard" "1")) | nindent 4 }}
data:
  {{ $name }}.{{ $.Release.Namespace }}.{{ base $path }}: {{ toRawJson $dashboard | quote }}
{{- end }}
{{- end }}

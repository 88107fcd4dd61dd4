{{- /* Grafana's sidecar writes the keys of all ConfigMaps into one directory, so each has the release's name. */ -}}
{{- if .Values.dashboards.enabled }}
{{- $name := include "myriad.fullname" . }}
{{- range $path, $content := .Files.Glob "dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard-{{ base $path | trimSuffix ".json" }}
  labels:
    {{- include "myriad.labels" (list $ "dashboards") | nindent 4 }}
    grafana_dashboard: "1"
data:
  {{ $name }}-{{ base $path }}: {{ include "myriad.queries" (list $ (toString $content)) | quote }}
{{- end }}
{{- end }}

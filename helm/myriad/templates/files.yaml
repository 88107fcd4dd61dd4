{{- /* Secrets rather than ConfigMaps, because files such as an EncryptionConfiguration contain keys. */ -}}
{{- range $component, $service := fromYaml (include "myriad.services" .) }}
{{- with (get $.Values $service.values).files }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "myriad.fullname" $ }}-{{ $component }}-files
  labels: {{- include "myriad.labels" (list $ $component) | nindent 4 }}
data:
  {{- range $file, $content := . }}
  {{- if not (kindIs "invalid" $content) }}
  {{ $file | quote }}: {{ kindIs "string" $content | ternary $content (toYaml $content) | b64enc | quote }}
  {{- end }}
  {{- end }}
{{- end }}
{{- end }}

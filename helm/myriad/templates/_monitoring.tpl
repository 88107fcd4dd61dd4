{{/* "prefixed" or "plain". An upgraded release without the annotation is from chart 0.2 or earlier. */}}
{{- define "myriad.jobNames" -}}
{{- $chosen := default "auto" (.Values.monitoring).jobNames -}}
{{- if ne $chosen "auto" -}}
{{ $chosen }}
{{- else if .Release.IsUpgrade -}}
{{- $installed := fromJson (include "myriad.installed" (list . "apps/v1" "Deployment" (printf "%s-apiserver" (include "myriad.fullname" .)))) -}}
{{ dig "metadata" "annotations" "myriad.io/job-names" "plain" $installed }}
{{- else -}}
prefixed
{{- end -}}
{{- end -}}

{{/* The metrics that kube-prometheus' rules select regardless of the job. With prefixed job names they get the prefix myriad_. */}}
{{- define "myriad.renamedMetrics" -}}
kubernetes_build_info|apiserver_request_sli_duration_seconds_(?:bucket|count|sum)
{{- end -}}

{{/* Gives the queries of a rules file or a dashboard the release's job and metric names: (list . text). */}}
{{- define "myriad.queries" -}}
{{- $text := index . 1 -}}
{{- if eq (include "myriad.jobNames" (index . 0)) "prefixed" -}}
{{- $text = regexReplaceAll "\\bjob=(\\\\?\")" $text "job=${1}myriad-" -}}
{{- $text = regexReplaceAll "\\bjob=~(\\\\?\")([a-z|-]+)" $text "job=~${1}myriad-(${2})" -}}
{{- $text = regexReplaceAll (printf "\\b(%s)\\b" (include "myriad.renamedMetrics" .)) $text "myriad_${1}" -}}
{{- end -}}
{{- $text -}}
{{- end -}}

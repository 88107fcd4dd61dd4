{{- /* For `helm test`. The pod stays for `--logs` until the next test, or until it is deleted with the release's ServiceAccount. */ -}}
{{- $name := include "myriad.fullname" . -}}
{{- $services := fromYaml (include "myriad.services" .) -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  labels: {{- include "myriad.labelsWith" (list . "test" .Values.podLabels) | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
    {{- with .Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  restartPolicy: Never
  serviceAccountName: {{ $name }}-pki
  automountServiceAccountToken: true
  {{- include "myriad.toolSettings" . | nindent 2 }}
  containers:
    - name: test
      {{- include "myriad.toolContainer" . | nindent 6 }}
      args:
        - chart
        - test
        - --owner={{ $name }}-pki
        - --pod={{ $name }}-test
        - --pki=/pki
        - --server={{ include "myriad.apiserverUrl" . }}
        - --nodes={{ include "myriad.nodes" . }}
        {{- if and $services.controller $services.scheduler (gt (int (include "myriad.nodes" .)) 0) }}
        - --workload
        {{- end }}
      volumeMounts: {{- include "myriad.mounts" dict | nindent 8 }}
  volumes: {{- include "myriad.pkiVolume" (list . (list "ca.crt" "admin.crt" "admin.key")) | nindent 4 }}

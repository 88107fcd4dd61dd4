{{- /* The pod listens only on its loopback address, so it needs neither a Service nor a NetworkPolicy. */ -}}
{{- if (.Values.dashboard).enabled }}
{{- $name := include "myriad.fullname" . }}
{{- $values := .Values.dashboard }}
{{- $services := fromYaml (include "myriad.services" .) }}
{{- $actions := default false $values.actions }}
{{- $kubeconfig := ternary "dashboard-actions.conf" "dashboard.conf" $actions }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-dashboard
  labels: {{- include "myriad.labels" (list . "dashboard") | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels: {{- include "myriad.selector" (list . "dashboard") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "dashboard" $values) | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "dashboard" $values) | nindent 6 }}
      containers:
        - {{- include "myriad.container" (list . "dashboard" $values 8086) | nindent 10 }}
          args:
            - --kubeconfig=/pki/{{ $kubeconfig }}
            - --servers={{ include "myriad.apiserverUrl" . }}
            - --cluster-name={{ .Release.Name }}
            {{- range $component, $service := $services }}
            - --actuators={{ $component }}=https://{{ $name }}-{{ $component }}-pods:{{ $service.management }}
            {{- end }}
            - --actuator-server-name={{ $name }}-component
            - --actions={{ $actions }}
            - --state-dir=/tmp
          env:
            - {name: JAVA_OPTS, value: {{ default "" $values.javaOptions | quote }}}
          volumeMounts:
            {{- include "myriad.mounts" $values | nindent 12 }}
        {{- with $values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "myriad.pkiVolume" (list . (list $kubeconfig)) | nindent 8 }}
{{- range $component, $service := $services }}
---
# Gives the dashboard the address of each replica, whether or not it is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $component }}-pods
  labels: {{- include "myriad.labels" (list $ "dashboard") | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - {name: management, port: {{ $service.management }}}
  selector: {{- include "myriad.selector" (list $ $component) | nindent 4 }}
{{- end }}
{{- end }}

{{- if gt (int .Values.scheduler.replicas) 0 }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "myriad.fullname" . }}-scheduler
  labels: {{- include "myriad.labels" (list . "scheduler") | nindent 4 }}
spec:
  replicas: {{ .Values.scheduler.replicas }}
  # A replica stops only when its replacement has filled its caches, and can take over at once.
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {{- include "myriad.selector" (list . "scheduler") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "scheduler" .Values.scheduler) | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "scheduler" .Values.scheduler) | nindent 6 }}
      terminationGracePeriodSeconds: 60
      containers:
        - {{- include "myriad.container" (list . "scheduler" .Values.scheduler "https") | nindent 10 }}
          args:
            - --kubeconfig=/pki/scheduler.conf
            - --servers={{ include "myriad.apiserverUrl" . }}
            - --leader-elect=true
            - --leader-elect-lease-duration=12s
            - --leader-elect-renew-deadline=8s
            - --bind-address=0.0.0.0
            - --secure-port=10259
            - --tls-cert-file=/pki/component.crt
            - --tls-private-key-file=/pki/component.key
            - --client-ca-file=/pki/ca.crt
            - --management-port=8084
            {{- with .Values.kubernetesVersion }}
            - --emulated-version={{ . }}
            {{- end }}
            {{- range .Values.scheduler.extraFlags }}
            - {{ . | quote }}
            {{- end }}
          env:
            {{- include "myriad.env" .Values.scheduler | nindent 12 }}
            {{- include "myriad.roleEvents" . | nindent 12 }}
          ports:
            - {name: https, containerPort: 10259}
            - {name: management, containerPort: 8084}
          volumeMounts:
            {{- include "myriad.mounts" .Values.scheduler | nindent 12 }}
        {{- with .Values.scheduler.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "myriad.volumes" (list . "scheduler" .Values.scheduler (list "scheduler.conf")) | nindent 8 }}
{{- include "myriad.disruptionBudget" (list . "scheduler" .Values.scheduler.replicas) }}
{{- end }}

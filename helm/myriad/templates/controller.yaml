{{- if gt (int .Values.controller.replicas) 0 }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "myriad.fullname" . }}-controller
  labels: {{- include "myriad.labels" (list . "controller") | nindent 4 }}
spec:
  replicas: {{ .Values.controller.replicas }}
  # A replica stops only when its replacement has filled its caches, and can take over at once.
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {{- include "myriad.selector" (list . "controller") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "controller" .Values.controller) | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "controller" .Values.controller) | nindent 6 }}
      terminationGracePeriodSeconds: 60
      containers:
        - {{- include "myriad.container" (list . "controller" .Values.controller "https") | nindent 10 }}
          args:
            - --kubeconfig=/pki/controller-manager.conf
            - --servers={{ include "myriad.apiserverUrl" . }}
            - --leader-elect=true
            - --leader-elect-lease-duration=12s
            - --leader-elect-renew-deadline=8s
            {{- if not (regexMatch "(^| )--controllers=" (join " " .Values.controller.extraFlags)) }}
            - --controllers=*,bootstrapsigner,tokencleaner
            {{- end }}
            # For real nodes; simulated ones bring ranges of their own.
            - --allocate-node-cidrs=true
            {{- if not (regexMatch "(^| )--cluster-cidr=" (join " " .Values.controller.extraFlags)) }}
            - --cluster-cidr=10.244.0.0/16
            {{- end }}
            - --service-account-private-key-file=/pki/sa.key
            - --root-ca-file=/pki/ca.crt
            - --simulated-load-balancers=true
            - --cluster-signing-cert-file=/pki/signing-ca.crt
            - --cluster-signing-key-file=/pki/ca.key
            - --bind-address=0.0.0.0
            - --secure-port=10257
            - --tls-cert-file=/pki/component.crt
            - --tls-private-key-file=/pki/component.key
            - --client-ca-file=/pki/ca.crt
            - --management-port=8083
            {{- with .Values.kubernetesVersion }}
            - --emulated-version={{ . }}
            {{- end }}
            {{- range .Values.controller.extraFlags }}
            - {{ . | quote }}
            {{- end }}
          env:
            {{- include "myriad.env" .Values.controller | nindent 12 }}
            {{- include "myriad.roleEvents" . | nindent 12 }}
          ports:
            - {name: https, containerPort: 10257}
            - {name: management, containerPort: 8083}
          volumeMounts:
            {{- include "myriad.mounts" .Values.controller | nindent 12 }}
        {{- with .Values.controller.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "myriad.volumes" (list . "controller" .Values.controller (list "controller-manager.conf" "sa.key" "signing-ca.crt" "ca.key")) | nindent 8 }}
{{- include "myriad.disruptionBudget" (list . "controller" .Values.controller.replicas) }}
{{- end }}

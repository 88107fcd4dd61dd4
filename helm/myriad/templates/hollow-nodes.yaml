{{- if gt (int .Values.hollowNodes.nodes) 0 }}
# API servers ask here for logs, and Prometheus for metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "myriad.fullname" . }}-hollow-nodes
  labels: {{- include "myriad.labels" (list . "hollow-nodes") | nindent 4 }}
spec:
  clusterIP: None
  ports:
    - {name: https, port: 10250, targetPort: https}
    - {name: management, port: 8085}
  selector: {{- include "myriad.selector" (list . "hollow-nodes") | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "myriad.fullname" . }}-hollow-nodes
  labels: {{- include "myriad.labels" (list . "hollow-nodes") | nindent 4 }}
spec:
  # Two of them would play the same nodes twice.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "myriad.selector" (list . "hollow-nodes") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "hollow-nodes" .Values.hollowNodes) | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "hollow-nodes" .Values.hollowNodes) | nindent 6 }}
      containers:
        - {{- include "myriad.container" (list . "hollow-nodes" .Values.hollowNodes "https") | nindent 10 }}
          args:
            - --kubeconfig=/pki/hollow-nodes.conf
            - --servers={{ include "myriad.apiserverUrl" . }}
            - --nodes={{ int .Values.hollowNodes.nodes }}
            - --node-name-prefix=node-
            - --bind-address=0.0.0.0
            - --advertise-address={{ include "myriad.fullname" . }}-hollow-nodes
            - --secure-port=10250
            - --tls-cert-file=/pki/component.crt
            - --tls-private-key-file=/pki/component.key
            - --client-ca-file=/pki/ca.crt
            - --management-port=8085
            {{- range .Values.hollowNodes.extraFlags }}
            - {{ . | quote }}
            {{- end }}
          env:
            {{- include "myriad.env" .Values.hollowNodes | nindent 12 }}
          ports:
            - {name: https, containerPort: 10250}
            - {name: management, containerPort: 8085}
          volumeMounts:
            {{- include "myriad.mounts" .Values.hollowNodes | nindent 12 }}
      volumes:
        {{- include "myriad.volumes" (list . "hollow-nodes" .Values.hollowNodes (list "hollow-nodes.conf")) | nindent 8 }}
{{- end }}

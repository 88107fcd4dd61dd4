{{- /* A Deployment rather than a CronJob: its claim is bound at once, and its archives can be copied out at any time. */ -}}
{{- if include "myriad.hasBackups" . }}
{{- $name := include "myriad.fullname" . }}
{{- $values := default dict .Values.backup }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backup
  labels: {{- include "myriad.labels" (list . "backup") | nindent 4 }}
  annotations: {{ include "myriad.keep" . }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with default .Values.store.persistence.storageClass ($values.persistence).storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ default "10Gi" ($values.persistence).size }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-backup
  labels: {{- include "myriad.labels" (list . "backup") | nindent 4 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "myriad.selector" (list . "backup") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "backup" dict) | nindent 6 }}
    spec:
      automountServiceAccountToken: false
      {{- include "myriad.toolSettings" . | nindent 6 }}
      containers:
        - name: backup
          {{- include "myriad.toolContainer" . | nindent 10 }}
          args:
            - snapshot
            - run-schedule
            - /backups
            - --name={{ $name }}
            - --every={{ default "6h" $values.interval }}
            - --keep={{ default 12 $values.keep }}
            {{- range $values.recipients }}
            - --recipient={{ . }}
            {{- end }}
            - --pki=/pki
            - --stores={{ include "myriad.storeUrls" . }}
            - --server={{ include "myriad.apiserverUrl" . }}
            - --service-cidr={{ .Values.serviceClusterIPRange }}
            - --nodes={{ int .Values.hollowNodes.nodes }}
            {{- with .Values.kubernetesVersion }}
            - --kubernetes-version={{ . }}
            {{- end }}
          volumeMounts:
            {{- include "myriad.mounts" dict | nindent 12 }}
            - {name: backups, mountPath: /backups}
        {{- with $values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "myriad.pkiVolume" (list . (list "ca.crt" "ca.key" "etcd/ca.crt" "etcd/ca.key" "front-proxy-ca.crt" "front-proxy-ca.key" "sa.pub" "sa.key" "admin-group" "encryption.yaml" "apiserver-etcd-client.crt" "apiserver-etcd-client.key" "super-admin.crt" "super-admin.key")) | nindent 8 }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ $name }}-backup}
        {{- with $values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}

{{- $name := include "myriad.fullname" . -}}
{{- if not (include "myriad.externalStore" .) }}
{{- $installed := fromJson (include "myriad.installed" (list . "apps/v1" "StatefulSet" (printf "%s-store" $name))) }}
{{- /*
With podManagementPolicy Parallel, Kubernetes may replace a member while another is not ready. An upgrade is allowed if the quorum is
lost already, or if an update is stuck at the member that it has replaced, since it may be the repair.
*/}}
{{- with $installed.status }}
{{- $members := int $installed.spec.replicas }}
{{- $ready := int .readyReplicas }}
{{- if and (not $.Values.store.allowQuorumLoss) (lt $ready $members) (eq $ready (int (add1 (div $members 2)))) (eq (toString .currentRevision) (toString .updateRevision)) }}
{{- fail (printf "only %d of the store's %d members are ready, so replacing one would stop all writes. Wait for the others (kubectl describe pods --namespace %s --selector app.kubernetes.io/component=store), or set store.allowQuorumLoss=true" $ready $members $.Release.Namespace) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-store
  labels: {{- include "myriad.labels" (list . "store") | nindent 4 }}
spec:
  clusterIP: None
  # Members find each other before they are ready.
  publishNotReadyAddresses: true
  ports:
    - {name: client, port: 2379}
    - {name: peer, port: 2380}
    - {name: metrics, port: 2381}
    - {name: management, port: 8081}
  selector: {{- include "myriad.selector" (list . "store") | nindent 4 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-store
  labels: {{- include "myriad.labels" (list . "store") | nindent 4 }}
spec:
  serviceName: {{ $name }}-store
  replicas: {{ .Values.store.replicas }}
  podManagementPolicy: Parallel
  # An update continues only when the new member has stayed ready, which means that it votes and has caught up.
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "myriad.selector" (list . "store") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "store" .Values.store) | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "store" .Values.store) | nindent 6 }}
      terminationGracePeriodSeconds: 60
      containers:
        - {{- include "myriad.container" (list . "store" .Values.store "metrics") | nindent 10 }}
          args:
            - --data-dir=/var/lib/myriad/data
            - --listen-client-urls=https://0.0.0.0:2379
            - --listen-peer-urls=https://0.0.0.0:2380
            - --initial-cluster={{ include "myriad.storeMembers" . }}
            - --initial-cluster-token={{ $name }}
            # A member with a new or damaged volume replaces itself, once the others agree.
            - --rejoin-when-empty
            - --cert-file=/pki/etcd/server.crt
            - --key-file=/pki/etcd/server.key
            - --trusted-ca-file=/pki/etcd/ca.crt
            - --client-cert-auth=true
            - --peer-cert-file=/pki/etcd/peer.crt
            - --peer-key-file=/pki/etcd/peer.key
            - --peer-trusted-ca-file=/pki/etcd/ca.crt
            - --peer-client-cert-auth=true
            - --listen-metrics-urls=https://0.0.0.0:2381
            - --metrics-trusted-ca-file=/pki/ca.crt
            - --management-port=8081
            {{- if not (regexMatch "(?i)value.?cache.?bytes" (toJson .Values.store)) }}
            # API servers cache all objects, and read them only at startup.
            - --value-cache-bytes=4194304
            {{- end }}
            - --quota-reserve-percent=10
            - --feature-gates=LeaseCheckpoint=true
            - --corrupt-check-time=1m
            {{- range .Values.store.extraFlags }}
            - {{ . | quote }}
            {{- end }}
          env:
            {{- include "myriad.env" .Values.store | nindent 12 }}
            - name: ETCD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ETCD_ADVERTISE_CLIENT_URLS
              value: https://$(ETCD_NAME).{{ $name }}-store.{{ .Release.Namespace }}.svc:2379
            - name: ETCD_INITIAL_ADVERTISE_PEER_URLS
              value: https://$(ETCD_NAME).{{ $name }}-store.{{ .Release.Namespace }}.svc:2380
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
            - {name: management, containerPort: 8081}
          volumeMounts:
            {{- include "myriad.mounts" .Values.store | nindent 12 }}
            - {name: data, mountPath: /var/lib/myriad}
        {{- with .Values.store.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "myriad.volumes" (list . "store" .Values.store (list "etcd/ca.crt" "etcd/server.crt" "etcd/server.key" "etcd/peer.crt" "etcd/peer.key")) | nindent 8 }}
        {{- if not .Values.store.persistence.enabled }}
        - name: data
          emptyDir: {}
        {{- end }}
  {{- if .Values.store.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.store.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            # This template cannot be changed. A Job grows the claims instead.
            storage: {{ (first (default (list dict) ($installed.spec).volumeClaimTemplates) | dig "spec" "resources" "requests" "storage" .Values.store.persistence.size) }}
  {{- end }}
{{- include "myriad.disruptionBudget" (list . "store" .Values.store.replicas) }}
{{- end }}

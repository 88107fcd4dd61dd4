{{- /*
Each simulator has a Deployment of its own. Unlike the pods of a StatefulSet, they are all replaced at once when their number
changes, so that no node is without a simulator for longer than a start takes.
*/ -}}
{{- $simulators := compact (splitList " " (include "myriad.simulators" .)) -}}
{{- $shared := gt (len $simulators) 1 -}}
{{- $pools := and $simulators .Values.hollowNodes.pools -}}
{{- $poolsName := printf "%s-node-pools" (include "myriad.fullname" .) -}}
{{- if $pools }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $poolsName }}
  labels: {{- include "myriad.labels" (list . "hollow-nodes") | nindent 4 }}
data:
  pools.yaml: |
    apiVersion: config.myriad.io/v1alpha1
    kind: NodePools
    pools: {{- toYaml $pools | nindent 4 }}
{{- end }}
{{- range $index, $name := $simulators }}
{{- $shard := ternary (dict "myriad.io/shard" (toString $index)) dict $shared }}
{{- $selector := merge (fromYaml (include "myriad.selector" (list $ "hollow-nodes"))) $shard }}
{{- $metadata := fromYaml (include "myriad.podMetadata" (list $ "hollow-nodes" $.Values.hollowNodes)) }}
{{- $_ := merge $metadata.labels $shard }}
{{- if $pools }}
{{- $_ := set $metadata "annotations" (merge (dict "checksum/pools" (toJson $pools | sha256sum)) (default dict $metadata.annotations)) }}
{{- end }}
{{- with $ }}
---
# API servers ask here for logs, and Prometheus for metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "myriad.labels" (list . "hollow-nodes") | nindent 4 }}
spec:
  clusterIP: None
  ports:
    - {name: https, port: 10250, targetPort: https}
    - {name: management, port: 8085}
  selector: {{- toYaml $selector | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "myriad.labels" (list . "hollow-nodes") | nindent 4 }}
spec:
  # Two of them would play the same nodes twice.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata: {{- toYaml $metadata | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "hollow-nodes" .Values.hollowNodes) | nindent 6 }}
      containers:
        - {{- include "myriad.container" (list . "hollow-nodes" .Values.hollowNodes "https") | nindent 10 }}
          args:
            - --kubeconfig=/pki/hollow-nodes.conf
            - --servers={{ include "myriad.apiserverUrl" . }}
            - --nodes={{ int .Values.hollowNodes.nodes }}
            - --node-name-prefix=node-
            {{- if $pools }}
            - --pools=/etc/myriad-pools/pools.yaml
            {{- end }}
            {{- if $shared }}
            - --shard-index={{ $index }}
            - --shard-count={{ len $simulators }}
            {{- end }}
            - --bind-address=0.0.0.0
            - --advertise-address={{ $name }}
            - --secure-port=10250
            - --tls-cert-file=/pki/component.crt
            - --tls-private-key-file=/pki/component.key
            - --client-ca-file=/pki/ca.crt
            - --management-port=8085
            {{- with .Values.kubernetesVersion }}
            - --emulated-version={{ . }}
            {{- end }}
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
            {{- if $pools }}
            - {name: pools, mountPath: /etc/myriad-pools, readOnly: true}
            {{- end }}
        {{- with .Values.hollowNodes.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- include "myriad.volumes" (list . "hollow-nodes" .Values.hollowNodes (list "hollow-nodes.conf")) | nindent 8 }}
        {{- if $pools }}
        - {name: pools, configMap: {name: {{ $poolsName }}}}
        {{- end }}
{{- end }}
{{- end }}

{{- $name := include "myriad.fullname" . -}}
{{- $etcd := include "myriad.externalStore" . -}}
{{- $etcdSecret := and $etcd .Values.store.external.secretName -}}
{{- $serving := (.Values.pki).servingSecretName -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-apiserver
  labels: {{- include "myriad.labelsWith" (list . "apiserver" .Values.apiserver.service.labels) | nindent 4 }}
  {{- with .Values.apiserver.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.apiserver.service.type }}
  ports:
    - {name: https, port: {{ .Values.apiserver.service.port }}, targetPort: https{{ with .Values.apiserver.service.nodePort }}, nodePort: {{ int . }}{{ end }}}
  selector: {{- include "myriad.selector" (list . "apiserver") | nindent 4 }}
  {{- with .Values.apiserver.service.spec }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-apiserver
  labels: {{- include "myriad.labels" (list . "apiserver") | nindent 4 }}
  annotations:
    # Read by the next upgrade.
    myriad.io/store: {{ empty $etcd | ternary "own" "external" }}
    myriad.io/job-names: {{ include "myriad.jobNames" . }}
    myriad.io/kubernetes-version: {{ include "myriad.kubernetesVersion" . | quote }}
spec:
  replicas: {{ .Values.apiserver.replicas }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: {{ .Values.apiserver.maxSurge | default 1 }}}
  selector:
    matchLabels: {{- include "myriad.selector" (list . "apiserver") | nindent 6 }}
  template:
    metadata: {{- include "myriad.podMetadata" (list . "apiserver" .Values.apiserver) | nindent 6 }}
    spec:
      {{- include "myriad.podSettings" (list . "apiserver" .Values.apiserver) | nindent 6 }}
      terminationGracePeriodSeconds: 60
      containers:
        - {{- include "myriad.container" (list . "apiserver" .Values.apiserver "https") | nindent 10 }}
          args:
            {{- if $etcd }}
            - --etcd-servers={{ $etcd }}
            {{- if $etcdSecret }}
            - --etcd-cafile=/etcd/ca.crt
            - --etcd-certfile=/etcd/tls.crt
            - --etcd-keyfile=/etcd/tls.key
            {{- end }}
            {{- else }}
            - --etcd-servers={{ include "myriad.storeUrls" . }}
            - --etcd-cafile=/pki/etcd/ca.crt
            - --etcd-certfile=/pki/apiserver-etcd-client.crt
            - --etcd-keyfile=/pki/apiserver-etcd-client.key
            {{- end }}
            - --bind-address=0.0.0.0
            - --secure-port=6443
            {{- with .Values.apiserver.endpoint }}
            - --advertise-{{ regexMatch "^[0-9.]+:" . | ternary "address" "host" }}={{ regexFind "^[^:]+" . }}
            - --advertise-port={{ regexFind "[^:]+$" . }}
            {{- end }}
            - --tls-cert-file=/pki/apiserver.crt
            - --tls-private-key-file=/pki/apiserver.key
            - --client-ca-file=/pki/ca.crt
            - --service-account-issuer=https://kubernetes.default.svc.cluster.local
            - --service-account-key-file=/pki/sa.pub
            - --service-account-signing-key-file=/pki/sa.key
            - --requestheader-client-ca-file=/pki/front-proxy-ca.crt
            - --requestheader-allowed-names=front-proxy-client
            - --requestheader-username-headers=X-Remote-User
            - --requestheader-group-headers=X-Remote-Group
            - --requestheader-extra-headers-prefix=X-Remote-Extra-
            - --proxy-client-cert-file=/pki/front-proxy-client.crt
            - --proxy-client-key-file=/pki/front-proxy-client.key
            - --kubelet-certificate-authority=/pki/ca.crt
            - --kubelet-client-certificate=/pki/apiserver-kubelet-client.crt
            - --kubelet-client-key=/pki/apiserver-kubelet-client.key
            - --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
            - --service-cluster-ip-range={{ .Values.serviceClusterIPRange }}
            {{- if not (regexMatch "(^| )--authorization-config=" (join " " .Values.apiserver.extraFlags)) }}
            - --authorization-mode=Node,RBAC
            {{- end }}
            - --allow-privileged=true
            - --simulated-metrics=true
            - --enable-bootstrap-token-auth=true
            - --bootstrap-objects=/pki/bootstrap-objects.jsonl
            - --managed-encryption-config=/pki/encryption.yaml
            {{- if $serving }}
            - --tls-sni-cert-key=/serving/tls.crt,/serving/tls.key
            {{- end }}
            # It leaves the endpoints first; by the end of this every client has heard of it.
            - --shutdown-delay-duration=10s
            - --management-port=8082
            {{- with .Values.kubernetesVersion }}
            - --emulated-version={{ . }}
            {{- end }}
            {{- range .Values.apiserver.extraFlags }}
            {{- if not (regexMatch "^--emulated[-_]version=" .) }}
            - {{ . | quote }}
            {{- end }}
            {{- end }}
          env:
            {{- include "myriad.env" .Values.apiserver | nindent 12 }}
          ports:
            - {name: https, containerPort: 6443}
            - {name: management, containerPort: 8082}
          volumeMounts:
            {{- include "myriad.mounts" .Values.apiserver | nindent 12 }}
            {{- if $etcdSecret }}
            - {name: etcd, mountPath: /etcd, readOnly: true}
            {{- end }}
            {{- if $serving }}
            - {name: serving, mountPath: /serving, readOnly: true}
            {{- end }}
        {{- with .Values.apiserver.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- with $serving }}
        - name: serving
          secret: {secretName: {{ . | quote }}, defaultMode: 0440}
        {{- end }}
        {{- if $etcdSecret }}
        - name: etcd
          secret: {secretName: {{ $etcdSecret }}, defaultMode: 0440}
        {{- end }}
        {{- include "myriad.volumes" (list . "apiserver" .Values.apiserver (list "apiserver.crt" "apiserver.key" "etcd/ca.crt" "apiserver-etcd-client.crt" "apiserver-etcd-client.key" "apiserver-kubelet-client.crt" "apiserver-kubelet-client.key" "sa.pub" "sa.key" "front-proxy-ca.crt" "front-proxy-client.crt" "front-proxy-client.key" "bootstrap-objects.jsonl" "encryption.yaml")) | nindent 8 }}
{{- include "myriad.disruptionBudget" (list . "apiserver" .Values.apiserver.replicas) }}

{{/* Values that `helm upgrade --reuse-values` keeps may be older than the chart, so templates must tolerate missing ones. */}}

{{- define "myriad.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- $name := default .Chart.Name .Values.nameOverride -}}
{{- if contains $name .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Labels that name the parts of a release: (list . "store"). */}}
{{- define "myriad.selector" -}}
{{- $root := index . 0 -}}
app.kubernetes.io/name: {{ default $root.Chart.Name $root.Values.nameOverride }}
app.kubernetes.io/instance: {{ $root.Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end -}}

{{- define "myriad.labels" -}}
{{- include "myriad.labelsWith" (list (index . 0) (index . 1) dict) -}}
{{- end -}}

{{/*
The labels of an object with further ones: (list . "store" .Values.podLabels). A user's labels cannot replace the selector or
helm.sh/chart, by which the myriad command finds the pods.
*/}}
{{- define "myriad.labelsWith" -}}
{{- $root := index . 0 -}}
{{- $labels := dict "app.kubernetes.io/version" $root.Chart.AppVersion "app.kubernetes.io/managed-by" $root.Release.Service -}}
{{- range list $root.Values.commonLabels (index . 2) (fromYaml (include "myriad.selector" .)) -}}
{{- range $key, $value := . }}{{ $_ := set $labels $key $value }}{{ end -}}
{{- end -}}
{{- toYaml (set $labels "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version)) -}}
{{- end -}}

{{/* The version of Kubernetes that is served. A release without the annotation serves 1.37. */}}
{{- define "myriad.kubernetesVersion" -}}
{{- $wanted := default "1.37" .Values.kubernetesVersion -}}
{{- with fromJson (include "myriad.installed" (list . "apps/v1" "Deployment" (printf "%s-apiserver" (include "myriad.fullname" .)))) -}}
{{- $installed := dig "metadata" "annotations" "myriad.io/kubernetes-version" "1.37" . -}}
{{- $step := sub (semver $wanted).Minor (semver $installed).Minor -}}
{{- if or (lt $step 0) (gt $step 1) -}}
{{- fail (printf "kubernetesVersion is %s, but the release has %s; keep that, or raise it by one minor version" $wanted $installed) -}}
{{- end -}}
{{- end -}}
{{- $wanted -}}
{{- end -}}

{{/* An object of the release that is being upgraded, as JSON; empty during an installation: (list . "v1" "Secret" "name"). */}}
{{- define "myriad.installed" -}}
{{- $root := index . 0 -}}
{{- if $root.Release.IsUpgrade -}}
{{- lookup (index . 1) (index . 2) $root.Release.Namespace (index . 3) | toJson -}}
{{- else -}}
{}
{{- end -}}
{{- end -}}

{{- define "myriad.apiserverUrl" -}}
{{- printf "https://%s-apiserver.%s.svc:%d" (include "myriad.fullname" .) .Release.Namespace (int .Values.apiserver.service.port) -}}
{{- end -}}

{{/* The name under which a store is reached: (list . index). */}}
{{- define "myriad.storeHost" -}}
{{- $root := index . 0 -}}
{{- $name := include "myriad.fullname" $root -}}
{{- printf "%s-store-%d.%s-store.%s.svc" $name (index . 1) $name $root.Release.Namespace -}}
{{- end -}}

{{/* The endpoints of an existing etcd; empty if the release has a store. */}}
{{- define "myriad.externalStore" -}}
{{- join "," (default list (.Values.store.external).endpoints) -}}
{{- end -}}

{{- define "myriad.storeUrls" -}}
{{- $urls := list -}}
{{- range $i := until (int .Values.store.replicas) -}}
{{- $urls = append $urls (printf "https://%s:2379" (include "myriad.storeHost" (list $ $i))) -}}
{{- end -}}
{{- join "," $urls -}}
{{- end -}}

{{- define "myriad.storeMembers" -}}
{{- $members := list -}}
{{- range $i := until (int .Values.store.replicas) -}}
{{- $members = append $members (printf "%s-store-%d=https://%s:2380" (include "myriad.fullname" $) $i (include "myriad.storeHost" (list $ $i))) -}}
{{- end -}}
{{- join "," $members -}}
{{- end -}}

{{/* Not empty if the release saves scheduled backups. */}}
{{- define "myriad.hasBackups" -}}
{{- if and .Values.store.persistence.enabled (not (include "myriad.externalStore" .)) (ne (toString (.Values.backup).enabled) "false") }}true{{ end -}}
{{- end -}}

{{/* Annotations that keep a claim when its release is deleted, by Helm, Flux or Argo CD. */}}
{{- define "myriad.keep" -}}
{helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
{{- end -}}

{{/* What all pods have: (list . "store" .Values.store). */}}
{{- define "myriad.podSettings" -}}
{{- $root := index . 0 -}}
{{- $values := index . 2 -}}
{{- if and $root.Values.roleEvents.enabled (has (index . 1) (list "controller" "scheduler")) }}
serviceAccountName: {{ include "myriad.fullname" $root }}-roles
automountServiceAccountToken: true
{{- else }}
automountServiceAccountToken: false
{{- end }}
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $root.Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with $values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.topologySpreadConstraints }}
{{- $selector := dict "matchLabels" (fromYaml (include "myriad.selector" $)) }}
topologySpreadConstraints:
  {{- range . }}
  - {{- toYaml (set (deepCopy .) "labelSelector" (default $selector .labelSelector)) | nindent 4 }}
  {{- end }}
{{- end }}
{{- with $values.extraInitContainers }}
initContainers: {{- toYaml . | nindent 2 }}
{{- end }}
securityContext: {{- include "myriad.podSecurity" $root | nindent 2 }}
affinity:
  {{- with $values.affinity }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "myriad.selector" (list $root (index . 1)) | nindent 14 }}
  {{- end }}
{{- end -}}

{{- define "myriad.podSecurity" -}}
{{- $context := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if not .Values.hostAssignsUser -}}
{{- range list "runAsUser" "runAsGroup" "fsGroup" }}{{ $_ := set $context . 10001 }}{{ end -}}
{{- end -}}
{{- range $field, $value := .Values.podSecurityContext }}{{ $_ := set $context $field $value }}{{ end -}}
{{- toYaml $context -}}
{{- end -}}

{{- define "myriad.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end -}}

{{/* What the size gives to a service, and what its own values say: (list . "store" .Values.store). A value that is null takes an entry away. */}}
{{- define "myriad.resources" -}}
{{- $root := index . 0 -}}
{{- $size := get (fromYaml ($root.Files.Get "sizes.yaml")) (default "small" $root.Values.size) -}}
{{- $given := default dict (index . 2).resources -}}
{{- $resources := get $size (index . 1 | camelcase | untitle) -}}
{{- range $part, $entries := $given -}}
{{- if kindIs "map" $entries -}}
{{- $merged := default dict (get $resources $part) -}}
{{- range $name, $entry := $entries -}}
{{- if kindIs "invalid" $entry }}{{ $_ := unset $merged $name }}{{ else }}{{ $_ := set $merged $name $entry }}{{ end -}}
{{- end -}}
{{- $_ := set $resources $part $merged -}}
{{- else if kindIs "invalid" $entries -}}
{{- $_ := unset $resources $part -}}
{{- else -}}
{{- $_ := set $resources $part $entries -}}
{{- end -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}

{{/* Image, probes, resources and mounts of a service's container: (list . "store" .Values.store "the port that has /livez and /readyz"). */}}
{{- define "myriad.container" -}}
{{- $root := index . 0 -}}
{{- $values := index . 2 -}}
{{- $port := index . 3 -}}
name: {{ index . 1 }}
{{ include "myriad.image" (list $root (index . 1)) }}
securityContext: {{- include "myriad.containerSecurity" . | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
startupProbe:
  {{- include "myriad.probe" (list $root (index . 1) $port "readiness") | nindent 2 }}
  periodSeconds: 2
  timeoutSeconds: 5
  # Half an hour: a service that waits for the others, or for a busy processor, would begin anew if it was killed, and never get ready.
  failureThreshold: 900
readinessProbe:
  {{- include "myriad.probe" (list $root (index . 1) $port "readiness") | nindent 2 }}
  periodSeconds: 5
  timeoutSeconds: 5
livenessProbe:
  {{- include "myriad.probe" (list $root (index . 1) $port "liveness") | nindent 2 }}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
resources: {{- include "myriad.resources" . | nindent 2 }}
{{- end -}}

{{/*
How the kubelet asks: (list . "store" port "readiness"). A liveness probe asks for the process alone: that the store is away is no reason to start an API server again.
An API server that answers nobody without a name does not answer the kubelet either, and is asked from within.
*/}}
{{- define "myriad.probe" -}}
{{- $root := index . 0 -}}
{{- $path := ternary "/readyz" "/livez" (eq (index . 3) "readiness") -}}
{{- if eq (index . 1) "apiserver" -}}
{{- if regexMatch "(^| )--(anonymous-auth=false|authentication-config=|authorization-mode=AlwaysAllow)" (join " " $root.Values.apiserver.extraFlags) -}}
exec: {command: [myriad-health, "8082", {{ index . 3 }}]}
{{- else -}}
httpGet: {path: "{{ $path }}{{ if eq $path "/livez" }}?exclude=etcd{{ end }}", port: {{ index . 2 }}, scheme: HTTPS}
{{- end -}}
{{- else if eq (index . 1) "dashboard" -}}
exec: {command: [myriad-health, "{{ index . 2 }}", {{ index . 3 }}]}
{{- else -}}
httpGet: {path: {{ $path }}, port: {{ index . 2 }}, scheme: HTTPS}
{{- end -}}
{{- end -}}

{{/* The ConfigMap of the host cluster in which the Lease's holder publishes its name. */}}
{{- define "myriad.roleEvents" -}}
{{- if .Values.roleEvents.enabled }}
- name: SPRING_CLOUD_KUBERNETES_LEADER_CONFIGMAPNAME
  value: {{ include "myriad.fullname" . }}-leaders
- name: SPRING_CLOUD_KUBERNETES_LEADER_NAMESPACE
  value: {{ .Release.Namespace }}
{{- else }}
- name: SPRING_CLOUD_KUBERNETES_LEADER_ENABLED
  value: "false"
{{- end }}
{{- end -}}

{{/* The variables that all services have: .Values.store. */}}
{{- define "myriad.env" -}}
- name: JAVA_OPTS
  value: {{ .javaOptions | quote }}
- name: SPRING_PROFILES_INCLUDE
  value: management-tls
- name: MYRIAD_MANAGEMENT_ADDRESS
  valueFrom: {fieldRef: {fieldPath: status.podIP}}
{{- with .extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* These files of the Secret with the keys, and no others: (list . (list "ca.crt" ...)). In the Secret, '/' is written '_'. */}}
{{- define "myriad.pkiVolume" -}}
- name: pki
  secret:
    secretName: {{ include "myriad.fullname" (index . 0) }}-pki
    # Readable for the group, which is the pod's own.
    defaultMode: 0440
    items:
    {{- range index . 1 }}
      - {key: {{ replace "/" "_" . }}, path: {{ . }}}
    {{- end }}
- name: tmp
  emptyDir: {medium: Memory, sizeLimit: 64Mi}
{{- end -}}

{{/* The volumes of a service: (list . "store" .Values.store (list "its keys, besides those of the management port")). */}}
{{- define "myriad.volumes" -}}
{{- $root := index . 0 -}}
{{- $values := index . 2 -}}
{{ include "myriad.pkiVolume" (list $root (concat (list "ca.crt" "component.crt" "component.key" "admin-group") (index . 3))) }}
{{- if $values.files }}
- name: files
  secret: {secretName: {{ include "myriad.fullname" $root }}-{{ index . 1 }}-files, defaultMode: 0440}
{{- end }}
{{- with $values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* Their mounts: .Values.store. */}}
{{- define "myriad.mounts" -}}
- {name: pki, mountPath: /pki, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- if .files }}
- {name: files, mountPath: /etc/myriad, readOnly: true}
{{- end }}
{{- with .extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* The services that the release has, as YAML: the key of each one's values, and its ports. */}}
{{- define "myriad.services" -}}
{{- if not (include "myriad.externalStore" .) }}
store: {values: store, management: 8081}
{{- end }}
apiserver: {values: apiserver, secure: 6443, management: 8082}
{{- if gt (int .Values.controller.replicas) 0 }}
controller: {values: controller, secure: 10257, management: 8083}
{{- end }}
{{- if gt (int .Values.scheduler.replicas) 0 }}
scheduler: {values: scheduler, secure: 10259, management: 8084}
{{- end }}
{{- if include "myriad.simulators" . }}
hollow-nodes: {values: hollowNodes, secure: 10250, management: 8085}
{{- end }}
{{- end -}}

{{/* (list . "store" replicas) */}}
{{- define "myriad.disruptionBudget" -}}
{{- $root := index . 0 -}}
{{- if and $root.Values.podDisruptionBudget.enabled (gt (int (index . 2)) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "myriad.fullname" $root }}-{{ index . 1 }}
  labels: {{- include "myriad.labels" (list $root (index . 1)) | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "myriad.selector" (list $root (index . 1)) | nindent 6 }}
{{- end }}
{{- end -}}

{{/* (list . "store" .Values.store). Most files are read only at startup, so a checksum replaces the pods when they change. */}}
{{- define "myriad.podMetadata" -}}
{{- $root := index . 0 -}}
{{- $annotations := deepCopy (default dict $root.Values.podAnnotations) -}}
{{- with (index . 2).files }}{{ $_ := set $annotations "checksum/files" (toJson . | sha256sum) }}{{ end -}}
labels: {{- include "myriad.labelsWith" (list $root (index . 1) $root.Values.podLabels) | nindent 2 }}
{{- with $annotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* What the pods that run the myriad command have in common. They run where the API servers do. */}}
{{- define "myriad.toolSettings" -}}
securityContext: {{- include "myriad.podSecurity" . | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .Values.apiserver.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.apiserver.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with (.Values.apiserver.affinity).nodeAffinity }}
affinity:
  nodeAffinity: {{- toYaml . | nindent 4 }}
{{- end }}
{{- end -}}

{{- define "myriad.toolContainer" -}}
{{ include "myriad.image" (list . "cli") }}
securityContext: {{- include "myriad.containerSecurity" . | nindent 2 }}
resources:
  # It runs for seconds, and has to fit on a node that is full.
  requests: {cpu: "0", memory: "0"}
  limits: {memory: 384Mi}
{{- end -}}

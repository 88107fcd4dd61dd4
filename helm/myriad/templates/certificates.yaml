{{- /*
A Job issues the certificates at each installation and upgrade, and a CronJob renews them. They are kept in a Secret, for which the other
pods wait. The Job is not a hook: Helm would wait for it, and say nothing about a missing image or a full node.

Helm does not manage that Secret, nor the ConfigMap with the leaders. The Job makes them dependents of this ServiceAccount, so that they
are deleted with the release: the Secret only once a claim has a copy of the keys.
*/ -}}
{{- $name := include "myriad.fullname" . -}}
{{- $labels := include "myriad.labels" (list . "certificates") -}}
{{- $claims := compact (splitList " " (include "myriad.claimsToGrow" .)) -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-pki
  labels: {{- $labels | nindent 4 }}
  {{- with .Values.serviceAccountAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-pki
  labels: {{- $labels | nindent 4 }}
rules:
  # Setting an owner may need the permission to delete.
  - {apiGroups: [""], resources: [secrets], verbs: [get, update, patch, delete], resourceNames: [{{ $name }}-pki]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get, patch, delete], resourceNames: [{{ $name }}-leaders]}
  - {apiGroups: [""], resources: [pods], verbs: [get, patch, delete], resourceNames: [{{ $name }}-test]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [get], resourceNames: [{{ $name }}-pki]}
  # Creation cannot be restricted to a name.
  - {apiGroups: [""], resources: [secrets, configmaps], verbs: [create]}
  {{- with $claims }}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, patch], resourceNames: {{ toJson . }}}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-pki
  labels: {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-pki}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-pki, namespace: {{ .Release.Namespace }}}
{{- if include "myriad.hasPkiClaim" . }}
{{- $existing := fromJson (include "myriad.installed" (list . "v1" "PersistentVolumeClaim" (printf "%s-pki" $name))) }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-pki
  labels: {{- $labels | nindent 4 }}
  annotations: {{ include "myriad.keep" . }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.store.persistence.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ dig "spec" "resources" "requests" "storage" (default "1Gi" ((.Values.pki).persistence).size) $existing }}
{{- end }}
---
{{- $spec := include "myriad.certificatesJob" (list . $claims) }}
apiVersion: batch/v1
kind: Job
metadata:
  # A Job cannot be changed, so each upgrade has its own.
  name: {{ $name }}-pki-{{ printf "%d %s" .Release.Revision $spec | sha256sum | trunc 8 }}
  labels: {{- $labels | nindent 4 }}
  {{- with fromJson (include "myriad.installed" (list . "v1" "ServiceAccount" (printf "%s-pki" $name))) }}
  # Helm loses track of the Job of an upgrade that fails.
  ownerReferences:
    - {apiVersion: v1, kind: ServiceAccount, name: {{ .metadata.name }}, uid: {{ .metadata.uid | quote }}}
  {{- end }}
spec: {{- $spec | nindent 2 }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-pki
  labels: {{- $labels | nindent 4 }}
spec:
  schedule: {{ default "17 3 * * 0" (.Values.pki).renewalSchedule | quote }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec: {{- include "myriad.certificatesJob" (list . list) | nindent 6 }}

{{- define "myriad.certificatesJob" -}}
{{- $claims := index . 1 -}}
{{- with $root := index . 0 -}}
{{- $name := include "myriad.fullname" . -}}
backoffLimit: 6
template:
  metadata: {{- include "myriad.podMetadata" (list . "certificates" dict) | nindent 4 }}
  spec:
    restartPolicy: OnFailure
    serviceAccountName: {{ $name }}-pki
    automountServiceAccountToken: true
    {{- include "myriad.toolSettings" . | nindent 4 }}
    initContainers:
      - name: certificates
        {{- include "myriad.toolContainer" . | nindent 8 }}
        args:
          - certificates
          - /pki/files
          - --name={{ $name }}
          - --secret={{ $name }}-pki
          - --server={{ include "myriad.apiserverUrl" . }}
          - --service-cidr={{ .Values.serviceClusterIPRange }}
          {{- with .Values.kubernetesVersion }}
          - --kubernetes-version={{ . }}
          {{- end }}
          {{- /* Also for members that may be added, so that their peers need no new certificate then. */}}
          {{- range $i := until 5 }}
          - --host={{ include "myriad.storeHost" (list $root $i) }}
          {{- end }}
          - --host={{ $name }}-component
          {{- range uniq (splitList " " (trim (printf "%s-hollow-nodes %s" $name (include "myriad.simulators" .)))) }}
          - --host={{ . }}
          {{- end }}
          - --host={{ $name }}-apiserver
          - --host={{ $name }}-apiserver.{{ .Release.Namespace }}
          - --host={{ $name }}-apiserver.{{ .Release.Namespace }}.svc
          {{- range append (default list .Values.apiserver.hosts) (.Values.apiserver.ingress).host | compact | uniq }}
          - {{ printf "--host=%s" . | quote }}
          {{- end }}
          {{- with .Values.apiserver.endpoint }}
          - --endpoint={{ . }}
          {{- end }}
          {{- if (.Values.pki).caSecretName }}
          - --ca-certificate=/ca/tls.crt
          - --ca-key=/ca/tls.key
          {{- end }}
        volumeMounts:
          {{- if (.Values.pki).caSecretName }}
          - {name: ca, mountPath: /ca, readOnly: true}
          {{- end }}
          - {name: keys, mountPath: /pki}
          - {name: tmp, mountPath: /tmp}
    containers:
      - name: reconcile
        {{- include "myriad.toolContainer" . | nindent 8 }}
        args:
          - chart
          - reconcile
          - --owner={{ $name }}-pki
          - --secret={{ $name }}-pki
          {{- if not (include "myriad.hasPkiClaim" .) }}
          - --keep-secret
          {{- end }}
          {{- if .Values.roleEvents.enabled }}
          - --config-map={{ $name }}-leaders
          {{- end }}
          {{- with $claims }}
          - --size={{ $root.Values.store.persistence.size }}
          {{- range . }}
          - --claim={{ . }}
          {{- end }}
          {{- end }}
        volumeMounts:
          - {name: tmp, mountPath: /tmp}
    volumes:
      {{- with (.Values.pki).caSecretName }}
      - name: ca
        secret: {secretName: {{ . | quote }}, defaultMode: 0440}
      {{- end }}
      - name: keys
        {{- if include "myriad.hasPkiClaim" . }}
        persistentVolumeClaim: {claimName: {{ $name }}-pki}
        {{- else }}
        emptyDir: {medium: Memory, sizeLimit: 16Mi}
        {{- end }}
      - name: tmp
        emptyDir: {medium: Memory, sizeLimit: 64Mi}
{{- end -}}
{{- end -}}

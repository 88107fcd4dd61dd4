{{/* A quantity such as 10Gi, in bytes. */}}
{{- define "myriad.bytes" -}}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) | int64 -}}
{{- end -}}

{{/* The names of the stores' claims that are smaller than store.persistence.size, separated by spaces. */}}
{{- define "myriad.claimsToGrow" -}}
{{- $claims := list -}}
{{- if and .Values.store.persistence.enabled (not (include "myriad.externalStore" .)) -}}
{{- $wanted := .Values.store.persistence.size -}}
{{- range $i := until (int .Values.store.replicas) -}}
{{- with fromJson (include "myriad.installed" (list $ "v1" "PersistentVolumeClaim" (printf "data-%s-store-%d" (include "myriad.fullname" $) $i))) -}}
{{- if lt (include "myriad.bytes" .spec.resources.requests.storage | int64) (include "myriad.bytes" $wanted | int64) -}}
{{- $class := and .spec.storageClassName (lookup "storage.k8s.io/v1" "StorageClass" "" .spec.storageClassName) -}}
{{- if not (and $class $class.allowVolumeExpansion) -}}
{{- fail (printf "store.persistence.size cannot be raised to %s, because the storage class of claim %s does not allow expansion; keep %s, or restore a snapshot into a new release" $wanted .metadata.name .spec.resources.requests.storage) -}}
{{- end -}}
{{- $claims = append $claims .metadata.name -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- join " " $claims -}}
{{- end -}}

{{/* Not empty if the keys are kept in a claim. */}}
{{- define "myriad.hasPkiClaim" -}}
{{- if and .Values.store.persistence.enabled (not (include "myriad.externalStore" .)) (ne (toString ((.Values.pki).persistence).enabled) "false") }}true{{ end -}}
{{- end -}}

{{- /* Rejects values that the schema cannot judge or explain, before anything in the cluster is changed. */ -}}
{{- $name := include "myriad.fullname" . -}}
{{- $services := fromYaml (include "myriad.services" .) -}}
{{- $octet := "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])" -}}
{{- $ipv4 := printf "%s(\\.%s){3}" $octet $octet -}}

{{- if not (regexMatch (printf "^%s/([89]|[12][0-9])$" $ipv4) .Values.serviceClusterIPRange) -}}
{{- fail (printf "serviceClusterIPRange %q is not an IPv4 CIDR with a prefix of 8 to 29 bits; use one such as 10.96.0.0/16" .Values.serviceClusterIPRange) -}}
{{- end -}}

{{- with .Values.apiserver.endpoint -}}
{{- if or (not (regexMatch (printf "^(%s|[-a-z0-9.]*[a-z][a-z0-9]*):[1-9][0-9]{0,4}$" $ipv4) .)) (gt (regexFind "[0-9]*$" . | int) 65535) (hasPrefix "0.0.0.0:" .) -}}
{{- fail (printf "apiserver.endpoint %q is not a host and a port; use one such as 192.0.2.10:30443 or api.example.com:443" .) -}}
{{- end -}}
{{- end -}}

{{- range .Values.apiserver.hosts -}}
{{- if not (regexMatch "^[-\\w.:*]+$" .) -}}
{{- fail (printf "apiserver.hosts has %q, which is neither a DNS name nor an IP address; use one such as api.example.com" .) -}}
{{- end -}}
{{- end -}}

{{- range $value, $size := dict "store.persistence.size" .Values.store.persistence.size "pki.persistence.size" (default "1Gi" ((.Values.pki).persistence).size) "backup.persistence.size" (default "10Gi" ((.Values.backup).persistence).size) -}}
{{- if not (regexMatch "^[0-9]+(Mi|Gi|Ti)$" $size) -}}
{{- fail (printf "%s %q is not a whole number of Mi, Gi or Ti; use one such as 10Gi" $value $size) -}}
{{- end -}}
{{- end -}}

{{- with (.Values.pki).renewalSchedule -}}
{{- if not (regexMatch "^(@[a-z]+|\\S+( +\\S+){4})$" .) -}}
{{- fail (printf "pki.renewalSchedule %q is not a cron schedule; use one such as \"17 3 * * 0\"" .) -}}
{{- end -}}
{{- end -}}

{{- range (.Values.store.external).endpoints -}}
{{- if not (regexMatch "^https?://[^/\\s,]+:[0-9]+$" .) -}}
{{- fail (printf "store.external.endpoints has %q, which is not a URL with a port; use one such as https://etcd.example.com:2379" .) -}}
{{- else if and (hasPrefix "https:" .) (not $.Values.store.external.secretName) -}}
{{- fail "store.external.endpoints uses https without store.external.secretName; name a Secret with ca.crt, tls.crt and tls.key" -}}
{{- end -}}
{{- end -}}

{{- if and .Values.image.digests (eq (fromYaml (include "myriad.images" .)).registry "myriad") -}}
{{- fail "image.digests needs a registry, since images that are loaded into nodes have no digest; set image.registry" -}}
{{- end -}}

{{- include "myriad.validatePools" . -}}

{{- $known := fromYaml (.Files.Get "flags.yaml") -}}
{{- range $component, $service := $services -}}
{{- $values := get $.Values $service.values -}}
{{- range $values.extraFlags -}}
{{- $flag := regexFind "^[^=]*" . | trimPrefix "--" -}}
{{- /* A name with a dot is one of Spring's properties. */ -}}
{{- if not (or (contains "." $flag) (has (replace "_" "-" $flag) (get $known $component))) -}}
{{- fail (printf "%s.extraFlags has the unknown flag --%s; docs/flags.md lists the flags of each service" $service.values $flag) -}}
{{- end -}}
{{- /* Earlier charts accepted the API server's flag with these values, and served 1.37 nevertheless. */ -}}
{{- if and (eq (replace "_" "-" $flag) "emulated-version") (not (and (eq $component "apiserver") (regexMatch "=1\\.3[67]$" .))) -}}
{{- fail (printf "%s.extraFlags has --emulated-version; set kubernetesVersion instead" $service.values) -}}
{{- end -}}
{{- with regexFind "=/etc/myriad/[^/,]+$" . | trimPrefix "=/etc/myriad/" -}}
{{- if not (or (hasKey (default dict $values.files) .) (contains "/etc/myriad" (toJson $values.extraVolumeMounts))) -}}
{{- fail (printf "%s.extraFlags names /etc/myriad/%s, which does not exist; add it to %s.files" $service.values . $service.values) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range $values.extraVolumeMounts -}}
{{- $mount := .name -}}
{{- $found := has $mount (list "pki" "tmp" "files" "data") -}}
{{- range $values.extraVolumes }}{{ $found = or $found (eq .name $mount) }}{{ end -}}
{{- if not $found -}}
{{- fail (printf "%s.extraVolumeMounts names the volume %q, which does not exist; add it to %s.extraVolumes" $service.values $mount $service.values) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- $store := fromJson (include "myriad.installed" (list . "apps/v1" "StatefulSet" (printf "%s-store" $name))) -}}
{{- $apiserver := fromJson (include "myriad.installed" (list . "apps/v1" "Deployment" (printf "%s-apiserver" $name))) -}}
{{- if and $store $services.store -}}
{{- /* The admission policy of guard.yaml refuses this too, but only after Helm has changed other objects. */ -}}
{{- if gt (int $store.spec.replicas) (int .Values.store.replicas) -}}
{{- fail (printf "store.replicas cannot be lowered from %d, since that would stop voting members; first run: myriad scale cluster --stores %d --release %s --namespace %s" (int $store.spec.replicas) (int .Values.store.replicas) .Release.Name .Release.Namespace) -}}
{{- end -}}
{{- $template := first (default (list dict) $store.spec.volumeClaimTemplates) -}}
{{- if or (ne (not $template) (not .Values.store.persistence.enabled)) (and $template (ne (dig "spec" "storageClassName" "" $template) .Values.store.persistence.storageClass)) -}}
{{- fail "store.persistence.enabled and storageClass cannot be changed after the installation; keep them, or restore a snapshot into a new release" -}}
{{- end -}}
{{- with dig "spec" "resources" "requests" "storage" "" $template -}}
{{- if gt (include "myriad.bytes" . | int64) (include "myriad.bytes" $.Values.store.persistence.size | int64) -}}
{{- fail (printf "store.persistence.size cannot be lowered, because volumes do not shrink; use %s or more" .) -}}
{{- end -}}
{{- end -}}
{{- else if $store -}}
{{- fail "store.external cannot be set after the installation, because the API servers would lose the store's data; install a new release" -}}
{{- end -}}

{{- /* Images that were loaded by hand may not be reported yet, so a new release only gets a note, and its pods wait for them. */ -}}
{{- $images := fromYaml (include "myriad.images" .) -}}
{{- $changed := and $apiserver (ne (first $apiserver.spec.template.spec.containers).image (fromYaml (include "myriad.image" (list . "apiserver"))).image) -}}
{{- if or $changed (and $images.loadedAt (not $apiserver)) -}}
{{- with include "myriad.missingImages" . }}{{ fail . }}{{ end -}}
{{- end -}}

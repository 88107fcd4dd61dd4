{{/* The registry and tag of all images, as YAML: from the values, else from the file that docker/images has written, else the chart's. */}}
{{- define "myriad.images" -}}
{{- $recorded := fromYaml (.Files.Get "images.yaml") -}}
{{- if and $recorded.tag (not .Values.image.tag) (has .Values.image.registry (list "myriad" $recorded.registry)) -}}
{{ toYaml $recorded }}
{{- else -}}
registry: {{ .Values.image.registry | quote }}
tag: {{ default .Chart.AppVersion .Values.image.tag | quote }}
{{- end -}}
{{- end -}}

{{/* A container's image and pull policy: (list . "store"). The name "myriad" at Docker Hub is not this project's, so it is never pulled. */}}
{{- define "myriad.image" -}}
{{- $root := index . 0 -}}
{{- $images := fromYaml (include "myriad.images" $root) -}}
image: {{ $images.registry }}/{{ index . 1 }}:{{ $images.tag }}{{ with get (default dict $root.Values.image.digests) (index . 1) }}@{{ . }}{{ end }}
imagePullPolicy: {{ eq $images.registry "myriad" | ternary "Never" $root.Values.image.pullPolicy }}
{{- end -}}

{{/*
A sentence that says that no node has the images that are never pulled; empty if one may have them. Kubelets report new images up to
a minute late, and only the 50 largest. Simulated nodes report none.
*/}}
{{- define "myriad.missingImages" -}}
{{- $images := fromYaml (include "myriad.images" .) -}}
{{- $justLoaded := lt (sub (now | unixEpoch | int64) (default 0 $images.loadedAt | int64)) 120 -}}
{{- if and (eq $images.registry "myriad") (ne (toString .Values.image.verify) "false") (not $justLoaded) -}}
{{- $asked := false -}}
{{- $possible := false -}}
{{- range (lookup "v1" "Node" "" "").items -}}
{{- with (.status).images -}}
{{- $asked = true -}}
{{- if or (ge (len .) 50) (regexMatch (printf "myriad/[a-z-]+:%s\"" (regexQuoteMeta $images.tag)) (toJson .)) }}{{ $possible = true }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if and $asked (not $possible) -}}
No node reports the images myriad/*:{{ $images.tag }}, which are never pulled: load them with 'docker/images kind|k3d|minikube|containerd', or push them with 'docker/images push REGISTRY'.
{{- end -}}
{{- end -}}
{{- end -}}

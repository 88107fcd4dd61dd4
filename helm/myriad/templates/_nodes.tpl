{{/* The number of nodes in the default pool: the count in its definition, or else hollowNodes.nodes. */}}
{{- define "myriad.defaultNodes" -}}
{{- $count := .Values.hollowNodes.nodes -}}
{{- range .Values.hollowNodes.pools -}}
{{- if and (eq (toString .name) "default") (hasKey . "count") }}{{ $count = .count }}{{ end -}}
{{- end -}}
{{- int $count -}}
{{- end -}}

{{/* The number of nodes in all pools. */}}
{{- define "myriad.nodes" -}}
{{- $count := int (include "myriad.defaultNodes" .) -}}
{{- range .Values.hollowNodes.pools -}}
{{- if ne (toString .name) "default" }}{{ $count = add $count (int .count) }}{{ end -}}
{{- end -}}
{{- $count -}}
{{- end -}}

{{/* The names of the simulators' Deployments and Services, separated by spaces, in the order of their shards. */}}
{{- define "myriad.simulators" -}}
{{- $name := printf "%s-hollow-nodes" (include "myriad.fullname" .) -}}
{{- $replicas := .Values.hollowNodes.replicas -}}
{{- if kindIs "invalid" $replicas -}}
{{- $replicas = ternary 1 0 (or (gt (int .Values.hollowNodes.nodes) 0) (not (empty .Values.hollowNodes.pools))) -}}
{{- end -}}
{{- if eq (int $replicas) 1 -}}
{{- $name -}}
{{- else -}}
{{- range $index := until (int $replicas) }}{{ if $index }} {{ end }}{{ $name }}-{{ add1 $index }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* Rejects the mistakes in pools that the schema cannot see, because they concern more than one field. */}}
{{- define "myriad.validatePools" -}}
{{- $names := dict -}}
{{- $pools := default list .Values.hollowNodes.pools -}}
{{- $patterns := dict -}}
{{- $defined := false -}}
{{- range $pools }}{{ $defined = or $defined (eq (toString .name) "default") }}{{ end -}}
{{- if and (not $defined) (gt (int .Values.hollowNodes.nodes) 0) }}{{ $_ := set $patterns "node-{index}" "default" }}{{ end -}}
{{- range $index, $pool := $pools -}}
{{- $at := printf "hollowNodes.pools[%d]" $index -}}
{{- $name := toString $pool.name -}}
{{- if hasKey $names $name -}}
{{- fail (printf "%s.name %q is also that of another pool; choose another" $at $name) -}}
{{- end -}}
{{- $_ := set $names $name true -}}
{{- if not (or (hasKey $pool "count") (eq $name "default")) -}}
{{- fail (printf "%s.count is missing; set the number of nodes" $at) -}}
{{- end -}}
{{- $pattern := default (printf "%s-{index}" (ternary "node" $name (eq $name "default"))) $pool.namePattern -}}
{{- $zones := list "" -}}
{{- if contains "{zone}" $pattern -}}
{{- if not $pool.zones -}}
{{- fail (printf "%s.namePattern has {zone}, but the pool has no zones; set zones" $at) -}}
{{- end -}}
{{- $zones = kindIs "slice" $pool.zones | ternary $pool.zones (list "zone-a") -}}
{{- end -}}
{{- $example := regexReplaceAll "\\{index(:[1-9])?\\}" $pattern "99999" -}}
{{- range $zones -}}
{{- if not (regexMatch "^[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?$" (replace "{zone}" (toString .) $example)) -}}
{{- fail (printf "%s.namePattern %q does not give valid node names; they are at most 63 lower-case letters, digits, '-' and '.'" $at $pattern) -}}
{{- end -}}
{{- end -}}
{{- $first := replace "{zone}" (toString (first $zones)) $pattern -}}
{{- if gt (int (ternary (include "myriad.defaultNodes" $) $pool.count (eq $name "default"))) 0 -}}
{{- if hasKey $patterns $first -}}
{{- fail (printf "%s.namePattern %q gives the node names of pool %q; choose another" $at $pattern (get $patterns $first)) -}}
{{- end -}}
{{- $_ := set $patterns $first $name -}}
{{- end -}}
{{- end -}}
{{- $nodes := int (include "myriad.nodes" .) -}}
{{- if gt $nodes 100000 -}}
{{- fail (printf "hollowNodes.pools and hollowNodes.nodes have %d nodes together; the limit is 100000" $nodes) -}}
{{- end -}}
{{- if and (gt $nodes 0) (not (include "myriad.simulators" .)) -}}
{{- fail "hollowNodes.replicas is 0, but there are simulated nodes; set it to 1 or more, or remove the nodes" -}}
{{- end -}}
{{- end -}}

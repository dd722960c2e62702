{{/* The schema's minimum and maximum do not apply to a number in quotes. */}}
{{- define "holdpoint.checkNumbers" -}}
{{- range list (list "custodyMegabytes" 20 999999 "") (list "finishedChangeDays" 30 3650 "0") -}}
{{- $text := get $.Values (first .) -}}
{{- if and (kindIs "string" $text) (regexMatch "^[0-9]+$" (toString $text)) (ne (toString $text) (last .)) -}}
{{- if or (hasPrefix "0" $text) (lt (atoi $text) (index . 1)) (gt (atoi $text) (index . 2)) -}}
{{- fail (printf "%s is %q; write a number from %d to %d%s" (first .) $text (index . 1) (index . 2) (empty (last .) | ternary "" ", or 0")) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A quantity that the schema accepts, as a plain number. */}}
{{- define "holdpoint.amount" -}}
{{- $unit := regexFind "[kKmMGT]i?$" (toString .) -}}
{{- $factors := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- mulf (trimSuffix $unit (toString .)) (get $factors $unit) -}}
{{- end -}}

{{/* The names of the requests that exceed their limits, as a JSON list. Takes a container's resources. */}}
{{- define "holdpoint.aboveLimit" -}}
{{- $all := list -}}
{{- $requests := .requests | default dict -}}
{{- range $name, $limit := .limits -}}
{{- if and (hasKey $requests $name) (gt (include "holdpoint.amount" (get $requests $name) | float64) (include "holdpoint.amount" $limit | float64)) -}}
{{- $all = append $all $name -}}
{{- end -}}
{{- end -}}
{{- toJson $all -}}
{{- end -}}

{{/* Fails if the values give a request above its limit. Takes a container's resources and their name in the values. */}}
{{- define "holdpoint.checkResources" -}}
{{- $given := first . | default dict -}}
{{- $value := last . -}}
{{- range include "holdpoint.aboveLimit" $given | fromJsonArray -}}
{{- fail (printf "%s.requests.%s (%v) is above %s.limits.%s (%v); raise the limit or lower the request" $value . (get $given.requests .) $value . (get $given.limits .)) -}}
{{- end -}}
{{- end -}}

{{/*
Merges the values into a container's default resources. A request raises a default limit, and a limit lowers a default request,
as RunResources.java does for runs. Takes the defaults, which it changes, the values and their name.
*/}}
{{- define "holdpoint.resources" -}}
{{- $all := index . 0 -}}
{{- $given := index . 1 -}}
{{- include "holdpoint.checkResources" (rest .) -}}
{{- $_ := mergeOverwrite $all (deepCopy $given) -}}
{{- range include "holdpoint.aboveLimit" $all | fromJsonArray -}}
{{- if hasKey ($given.requests | default dict) . -}}
{{- $_ := set $all.limits . (get $all.requests .) -}}
{{- else -}}
{{- $_ := set $all.requests . (get $all.limits .) -}}
{{- end -}}
{{- end -}}
{{- end -}}

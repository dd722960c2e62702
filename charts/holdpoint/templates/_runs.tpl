{{/* One node selector term in the form that RunPlacement.java describes. */}}
{{- define "holdpoint.term" -}}
{{- $all := list -}}
{{- range .matchExpressions -}}
{{- $all = append $all (printf "%s:%s:%s" .key .operator (join "|" (.values | default list))) -}}
{{- end -}}
{{- join "+" $all -}}
{{- end -}}

{{/* The placement that the admission policies pin, as a JSON list of strings. PodValues.java computes the same. */}}
{{- define "holdpoint.runPlacement" -}}
{{- $all := list -}}
{{- range $key, $value := (.Values.runs).nodeSelector -}}
{{- $all = append $all (printf "node:%s=%s" $key $value) -}}
{{- end -}}
{{- $affinity := ((.Values.runs).affinity).nodeAffinity | default dict -}}
{{- range ($affinity.requiredDuringSchedulingIgnoredDuringExecution).nodeSelectorTerms -}}
{{- $all = append $all (print "require:" (include "holdpoint.term" .)) -}}
{{- end -}}
{{- range $affinity.preferredDuringSchedulingIgnoredDuringExecution -}}
{{- $all = append $all (printf "prefer:%d:%s" (int .weight) (include "holdpoint.term" .preference)) -}}
{{- end -}}
{{- if .Values.autopilot -}}
{{- $all = append $all "autopilot" -}}
{{- end -}}
{{- toJson $all -}}
{{- end -}}

{{/* The JSON that RunPodSettings.java reads, or nothing if no value is set. */}}
{{- define "holdpoint.runPods" -}}
{{- range list "resources" "sidecarResources" -}}
{{- include "holdpoint.checkResources" (list (get ($.Values.runs | default dict) .) (print "runs." .)) -}}
{{- end -}}
{{- $all := dict -}}
{{- with .Values.imagePullSecrets -}}
{{- $_ := set $all "imagePullSecrets" . -}}
{{- end -}}
{{- range $key, $value := omit (.Values.runs | default dict) "egress" -}}
{{- with $value -}}
{{- $_ := set $all $key . -}}
{{- end -}}
{{- end -}}
{{- with $all -}}
{{- toJson . -}}
{{- end -}}
{{- end -}}

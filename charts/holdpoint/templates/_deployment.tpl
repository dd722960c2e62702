{{/* Adds the pod values to a Deployment. Takes the root context and the name of the template that has its manifest. */}}
{{- define "holdpoint.deployment" -}}
{{- $ := index . 0 -}}
{{- include "holdpoint.checkNumbers" $ -}}
{{- $deployment := include (index . 1) $ | fromYaml -}}
{{- with $deployment.Error -}}
{{- fail . -}}
{{- end -}}
{{- $pod := $deployment.spec.template -}}
{{- range $key, $value := pick $.Values "nodeSelector" "tolerations" "priorityClassName" "imagePullSecrets" -}}
{{- with $value -}}
{{- $_ := set $pod.spec $key . -}}
{{- end -}}
{{- end -}}
{{- with $.Values.affinity -}}
{{- $_ := set $pod.spec "affinity" (mergeOverwrite ($pod.spec.affinity | default dict) (deepCopy .)) -}}
{{- end -}}
{{- /* Selectors and network policies depend on the manifest's labels, so those win. */ -}}
{{- with $.Values.podLabels -}}
{{- $_ := set $pod.metadata "labels" (merge $pod.metadata.labels .) -}}
{{- end -}}
{{- with $.Values.podAnnotations -}}
{{- $_ := set $pod.metadata "annotations" (merge ($pod.metadata.annotations | default dict) .) -}}
{{- end -}}

{{- $outbound := list -}}
{{- range include "holdpoint.outbound" $ | fromJsonArray -}}
{{- $variable := splitn "=" 2 . -}}
{{- $outbound = append $outbound (dict "name" $variable._0 "value" $variable._1) -}}
{{- end -}}
{{- with include "holdpoint.authorities" $ -}}
{{- $outbound = append $outbound (dict "name" "HOLDPOINT_EXTRA_CAS" "value" .) -}}
{{- end -}}

{{- range $container := $pod.spec.containers -}}
{{- $key := replace "provider-cache" "providerCache" .name -}}
{{- if $.Values.autopilot -}}
{{- /* Autopilot turns the request into a limit, and allows 10 GiB per pod. */ -}}
{{- $storage := get (dict "operator" "2Gi" "attestor" "2Gi" "providerCache" "8Gi" "console" "2Gi") $key | default "128Mi" -}}
{{- $_ := set .resources.requests "ephemeral-storage" $storage -}}
{{- end -}}
{{- with get ($.Values.resources | default dict) $key -}}
{{- include "holdpoint.resources" (list $container.resources . (print "resources." $key)) -}}
{{- end -}}
{{- /* The canary and retention talk only to the API server. */ -}}
{{- if has $key (list "operator" "attestor" "providerCache" "console") -}}
{{- $_ := set . "env" (concat .env $outbound) -}}
{{- end -}}
{{- if has $key (list "operator" "attestor") -}}
{{- /* The roles know the defaults, so the default render equals the manifests. */ -}}
{{- range list (list "seconds" "" 2) (list "idleSeconds" "IDLE_" 15) (list "webhookSeconds" "WEBHOOK_" 30) -}}
{{- $seconds := get ($.Values.polling | default dict) (first .) | default (last .) | int -}}
{{- if ne $seconds (last .) -}}
{{- $_ := set $container "env" (append $container.env (dict "name" (printf "HOLDPOINT_POLL_%sSECONDS" (index . 1)) "value" (toString $seconds))) -}}
{{- end -}}
{{- end -}}
{{- with include "holdpoint.runPods" $ -}}
{{- /* Kubernetes expands $(NAME) in a value. */ -}}
{{- $_ := set $container "env" (append $container.env (dict "name" "HOLDPOINT_RUN_PODS" "value" (replace "$" "$$" .))) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toYaml $deployment -}}
{{- end -}}

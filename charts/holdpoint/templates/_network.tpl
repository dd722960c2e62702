{{/* The proxy's URL without a trailing slash, or nothing. */}}
{{- define "holdpoint.proxy" -}}
{{- $url := (.Values.proxy).url | default "" | trimSuffix "/" -}}
{{- if and $url (not (regexMatch "^http://[A-Za-z0-9.-]+:[0-9]{1,5}$" $url)) -}}
{{- fail "proxy.url must be http://HOST:PORT, without a user name or password" -}}
{{- end -}}
{{- $url -}}
{{- end -}}

{{/* The certificates of extraCAs as base64, separated by commas. Line ends and any text between them are dropped. */}}
{{- define "holdpoint.authorities" -}}
{{- $pem := .Values.extraCAs | default "" -}}
{{- $all := list -}}
{{- range regexFindAll "-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----" $pem -1 -}}
{{- $all = append $all (regexReplaceAll "-----[A-Z ]+-----|\\s" . "") -}}
{{- end -}}
{{- if and (trim $pem) (not $all) -}}
{{- fail "extraCAs contains no PEM certificate; pass a UTF-8 file with --set-file extraCAs=FILE" -}}
{{- end -}}
{{- if ne (len $all) (len (regexFindAll "-----BEGIN CERTIFICATE" $pem -1)) -}}
{{- fail "extraCAs contains an incomplete or damaged certificate" -}}
{{- end -}}
{{- if gt (len (join "," $all)) 65536 -}}
{{- fail "extraCAs is larger than 64 KiB; leave out the public authorities, which are trusted anyway" -}}
{{- end -}}
{{- join "," $all -}}
{{- end -}}

{{/* The variables that the admission policies pin, as a JSON list of NAME=VALUE. PodValues.java computes the same. */}}
{{- define "holdpoint.outbound" -}}
{{- $all := list -}}
{{- with include "holdpoint.authorities" . -}}
{{- $all = append $all (print "HOLDPOINT_EXTRA_CAS_SHA256=" (sha256sum .)) -}}
{{- end -}}
{{- with $url := include "holdpoint.proxy" . -}}
{{- $direct := list -}}
{{- range $.Values.proxy.noProxy | default list | join "," | splitList "," -}}
{{- with regexReplaceAll "^[*][.]" (trim .) "." -}}
{{- if not (regexMatch "^[A-Za-z0-9._:-]+(/[0-9]{1,3})?$" .) -}}
{{- fail (printf "proxy.noProxy: %q is not a host, a domain or a network" .) -}}
{{- end -}}
{{- $direct = append $direct . -}}
{{- end -}}
{{- end -}}
{{- with $direct -}}
{{- $all = append $all (print "HOLDPOINT_NO_PROXY=" (join "|" .)) -}}
{{- end -}}
{{- $all = append $all (print "HOLDPOINT_PROXY=" $url) -}}
{{- end -}}
{{- toJson $all -}}
{{- end -}}

{{/* Further egress rules of plan and apply runs. Takes the root context and "plan" or "apply". */}}
{{- define "holdpoint.egress" -}}
{{- $ := index . 0 -}}
{{- $rules := ($.Values.runs).egress | default list -}}
{{- with include "holdpoint.proxy" $ -}}
{{- $address := trimPrefix "http://" . | splitList ":" -}}
{{- $to := list (dict "ipBlock" (dict "cidr" (print (first $address) "/32"))) -}}
{{- if not (regexMatch "^[0-9.]+$" (first $address)) -}}
{{- /* A policy cannot name a host. The exceptions are the clouds' metadata services, for a proxy on port 80. */ -}}
{{- $to = list (dict "ipBlock" (dict "cidr" "0.0.0.0/0" "except" (list "169.254.0.0/16" "168.63.129.16/32"))) -}}
{{- end -}}
{{- if regexMatch "^[^.]+[.][^.]+[.]svc([.]cluster[.]local)?$" (first $address) -}}
{{- $namespace := index (splitList "." (first $address)) 1 -}}
{{- $to = list (dict "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" $namespace))) -}}
{{- end -}}
{{- $rules = append $rules (dict "to" $to "ports" (list (dict "protocol" "TCP" "port" (atoi (last $address))))) -}}
{{- end -}}
{{- $cilium := ternary ($.Capabilities.APIVersions.Has "cilium.io/v2") $.Values.cilium (has (toString $.Values.cilium) (list "auto" "<nil>")) -}}
{{- if $cilium -}}
{{- /* Under Cilium no ipBlock matches a resolver on the node. */ -}}
{{- $rules = append $rules (dict "ports" (list (dict "protocol" "UDP" "port" 53) (dict "protocol" "TCP" "port" 53))) -}}
{{- end -}}
{{- if and $cilium (eq (index . 1) "apply") -}}
{{- /* Under Cilium no ipBlock matches a node or the API server. A rule without destinations does. */ -}}
{{- $rules = append $rules (dict "ports" (list (dict "protocol" "TCP" "port" 443) (dict "protocol" "TCP" "port" 6443))) -}}
{{- end -}}
{{- range $rules }}
  - {{ toJson . }}
{{- end -}}
{{- end -}}

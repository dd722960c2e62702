{{- with (.Values.metrics).prometheusRule }}
{{- if .enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: holdpoint
  namespace: holdpoint-system
  labels: {{ merge (dict) (.labels | default dict) (dict "app.kubernetes.io/part-of" "holdpoint") | toJson }}
spec:
  {{- $.Files.Get "monitoring/alerts.yaml" | trim | nindent 2 }}
{{- end }}
{{- end }}

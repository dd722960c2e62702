{{- with (.Values.metrics).serviceMonitor }}
{{- if .enabled }}
apiVersion: v1
kind: Service
metadata:
  name: holdpoint-metrics
  namespace: holdpoint-system
  labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: holdpoint-metrics}
spec:
  clusterIP: None
  # A pod that is not ready has the metrics that explain why.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/part-of: holdpoint}
  ports: [{name: metrics, protocol: TCP, port: 8080, targetPort: 8080}]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: holdpoint
  namespace: holdpoint-system
  labels: {{ merge (dict) (.labels | default dict) (dict "app.kubernetes.io/part-of" "holdpoint") | toJson }}
spec:
  jobLabel: app.kubernetes.io/part-of
  selector: {matchLabels: {app.kubernetes.io/name: holdpoint-metrics}}
  endpoints: [{port: metrics, path: /metrics, interval: {{ .interval | default "30s" | quote }}}]
{{- end }}
{{- end }}

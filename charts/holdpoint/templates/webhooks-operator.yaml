{{- if (.Values.webhooks).operator }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Optional: lets a forge's webhooks reach the operator. See docs/install/forges.md.
apiVersion: v1
kind: Service
metadata: {name: operator-webhooks, namespace: holdpoint-system}
spec:
  selector: {app.kubernetes.io/name: operator}
  ports: [{name: http, protocol: TCP, port: 80, targetPort: 8090}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: operator-webhooks, namespace: holdpoint-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: operator}}
  policyTypes: [Ingress]
  ingress:
  # An empty list allows every source.
  - from: {{ toJson (.Values.webhooks.from | default list) }}
    ports: [{protocol: TCP, port: 8090}]
{{- end }}

{{- if ne (toString .Values.disruptionBudget) "false" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# A drain waits for a running apply, which the budget never allows to be evicted: minAvailable is above the namespace's quota.
# maxUnavailable and percentages do not work for the pods of a Job. Pending and finished pods can always be evicted.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: holdpoint-applies, namespace: holdpoint-runs-apply}
spec:
  minAvailable: 1000
  selector: {matchLabels: {holdpoint.dev/kind: apply}}
{{- end }}

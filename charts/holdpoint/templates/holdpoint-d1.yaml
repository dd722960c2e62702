{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "deletecollection: everything of a kind in one request"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - holdpoint.dev
        apiVersions:
          - '*'
        operations:
          - DELETE
        resources:
          - infrastructurestacks
          - changerepositories
          - changepolicies
          - approverrosters
          - deletionguards
          - stackstates
          - infrastructureplans
          - breakglasses
        scope: '*'
  validations:
    - expression: has(request.name) && request.name != ''
      message: "holdpoint/D1: Protected objects cannot be deleted as a collection. Delete each one by name."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "deletecollection: everything of a kind in one request"
spec:
  policyName: holdpoint-d1
  validationActions:
    - Deny
    - Audit
{{- end }}

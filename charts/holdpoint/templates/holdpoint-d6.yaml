{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d6
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: planting an owner or a confirmation at creation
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
          - CREATE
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
    - expression: "size(object.metadata.?ownerReferences.orValue([])) == 0"
      message: "holdpoint/D6: A protected object cannot have ownerReferences, because garbage collection would delete it. Remove them."
      reason: Forbidden
    - expression: "object.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('') == ''"
      message: "holdpoint/D6: A new object cannot have the annotation holdpoint.dev/delete-confirmed-by, which confirms a deletion. Create the object without it."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d6
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: planting an owner or a confirmation at creation
spec:
  policyName: holdpoint-d6
  validationActions:
    - Deny
    - Audit
{{- end }}

{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d8
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: deleting a change while its order is out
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
          - infrastructurechanges
        scope: '*'
  validations:
    - expression: "!(oldObject.?status.?phase.orValue('') in ['Approved', 'Applying']) && (oldObject.?status.?phase.orValue('') != 'Applied' || oldObject.?status.?outcome.?merged.orValue('') != '' || ((oldObject.?spec.?targets.hasValue() || oldObject.?spec.?refresh.orValue('') == 'Only') && oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'Recorded' && c.status == 'True')))"
      message: "holdpoint/D8: A change cannot be deleted while it is Approved, Applying, or Applied and not merged, because its stack would stay blocked. Withdraw it with `holdpoint cancel`, or wait until it ends. If it is applied and cannot be merged, merge it by hand."
      reason: Forbidden
    - expression: "!((request.userInfo.username == 'system:serviceaccount:holdpoint-system:retention' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())) || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'Recorded' && c.status == 'True')"
      message: "holdpoint/D8: Retention cannot delete a change before the ledger has recorded its end. Wait for the condition Recorded."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d8
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: deleting a change while its order is out
spec:
  policyName: holdpoint-d8
  validationActions:
    - Deny
    - Audit
{{- end }}

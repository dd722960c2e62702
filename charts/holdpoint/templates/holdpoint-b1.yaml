{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-b1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: an exception that one person makes alone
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
          - UPDATE
        resources:
          - breakglasses
        scope: '*'
  variables:
    - name: before
      expression: "oldObject == null ? '' : oldObject.metadata.?annotations['holdpoint.dev/confirmed-by'].orValue('')"
    - name: after
      expression: "object.metadata.?annotations['holdpoint.dev/confirmed-by'].orValue('')"
  validations:
    - expression: "variables.after == variables.before || (request.operation == 'UPDATE' && (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && variables.after == request.userInfo.username && object.spec.requester != request.userInfo.username)"
      message: "holdpoint/B1: Only a second member of the group holdpoint-breakglass may confirm a BreakGlass. Ask someone other than its requester to set holdpoint.dev/confirmed-by to their own user name."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-b1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: an exception that one person makes alone
spec:
  policyName: holdpoint-b1
  validationActions:
    - Deny
    - Audit
{{- end }}

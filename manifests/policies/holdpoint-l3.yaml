# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-l3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "confirming a forced unlock in somebody else's name, or for whoever holds the lock next"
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
          - stackstates
        scope: '*'
  variables:
    - name: said
      expression: "object.metadata.?annotations['holdpoint.dev/unlock-confirmed-by'].orValue('')"
  validations:
    - expression: "variables.said == '' || (oldObject != null && variables.said == oldObject.metadata.?annotations['holdpoint.dev/unlock-confirmed-by'].orValue('')) || (oldObject != null && (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && oldObject.?status.?lock.hasValue() && variables.said == string(oldObject.?status.?fence.orValue(0)) + ':' + request.userInfo.username)"
      message: "holdpoint/L3: Only a member of the group holdpoint-breakglass may set holdpoint.dev/unlock-confirmed-by, and only while the stack is locked. Set it to <status.fence>:<your own user name>."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-l3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "confirming a forced unlock in somebody else's name, or for whoever holds the lock next"
spec:
  policyName: holdpoint-l3
  validationActions:
    - Deny
    - Audit

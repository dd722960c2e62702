# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: confirming a deletion in somebody else's name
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
          - UPDATE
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
  variables:
    - name: mark
      expression: "request.resource.resource == 'stackstates' ? string(oldObject.?status.?fence.orValue(0)) + ':' : string(oldObject.metadata.?generation.orValue(0)) + ':'"
    - name: before
      expression: "oldObject.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('')"
    - name: after
      expression: "object.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('')"
  validations:
    - expression: "variables.after == variables.before || variables.after == '' || (variables.after == variables.mark + request.userInfo.username && (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && !oldObject.?status.?lock.hasValue())"
      message: "holdpoint/D3: Only a member of the group holdpoint-breakglass may set holdpoint.dev/delete-confirmed-by, and only in their own name. Set it to <metadata.generation>:<your own user name>. For a StackState, use status.fence as the number, and wait until it is unlocked."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: confirming a deletion in somebody else's name
spec:
  policyName: holdpoint-d3
  validationActions:
    - Deny
    - Audit

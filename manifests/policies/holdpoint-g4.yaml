# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g4
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: saying that the rules are in force when they are not
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-system
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - coordination.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - leases
        scope: '*'
  matchConditions:
    - name: the-canarys
      expression: (object != null && object.metadata.name == 'holdpoint-canary') || (oldObject != null && oldObject.metadata.name == 'holdpoint-canary')
  validations:
    - expression: "(request.operation != 'DELETE' && (request.userInfo.username == 'system:serviceaccount:holdpoint-system:canary' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())) || ((request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) && object.metadata.?managedFields == oldObject.metadata.?managedFields)"
      message: "holdpoint/G4: Only the canary may write the Lease holdpoint-canary, and nobody may delete it. If it reports a problem, run `holdpoint doctor`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g4
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: saying that the rules are in force when they are not
spec:
  policyName: holdpoint-g4
  validationActions:
    - Deny
    - Audit

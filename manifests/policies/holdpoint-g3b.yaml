# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g3b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "serving a kind of Kubernetes by somebody else, who then says what was approved"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - apiregistration.k8s.io
        apiVersions:
          - '*'
        operations:
          - UPDATE
          - DELETE
        resources:
          - apiservices
        scope: '*'
  validations:
    - expression: request.userInfo.username == 'system:apiserver' || has(oldObject.spec.service) || (request.operation == 'UPDATE' && !has(object.spec.service))
      message: "holdpoint/G3B: The APIService of a built-in API cannot be deleted or pointed at a Service, because Holdpoint's admission policies rely on it. Serve your API under another group."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g3b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "serving a kind of Kubernetes by somebody else, who then says what was approved"
spec:
  policyName: holdpoint-g3b
  validationActions:
    - Deny
    - Audit

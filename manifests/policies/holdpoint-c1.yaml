# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-c1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "stepping into a run, or into the attestor"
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
            - holdpoint-agents
            - holdpoint-state
            - holdpoint-approvals
            - holdpoint-none
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - '*'
        resources:
          - pods/exec
          - pods/attach
          - pods/portforward
          - pods/proxy
          - services/proxy
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - pods/ephemeralcontainers
          - pods/resize
        scope: '*'
  validations:
    - expression: "false"
      message: "holdpoint/C1: Interactive access to Holdpoint's pods is denied, as are proxying and resizing. Use `kubectl logs`, or `holdpoint logs` for a change."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-c1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "stepping into a run, or into the attestor"
spec:
  policyName: holdpoint-c1
  validationActions:
    - Deny
    - Audit

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r4b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "placing a pod of ours on a node of somebody's choice, which gets its token"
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
          - CREATE
        resources:
          - pods/binding
          - bindings
        scope: '*'
  validations:
    - expression: "request.userInfo.username in ['system:kube-scheduler', 'eks:fargate-scheduler'] || (request.userInfo.username in ['${scheduler}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/R4B: Only the scheduler may bind Holdpoint's pods to a node, because that node gets their tokens. If this user is a scheduler, add it to the chart value `schedulers`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r4b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "placing a pod of ours on a node of somebody's choice, which gets its token"
spec:
  policyName: holdpoint-r4b
  validationActions:
    - Deny
    - Audit

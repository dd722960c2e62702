# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n2b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "taking the permissions of Holdpoint's identities away, or giving them more"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - rbac.authorization.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - clusterroles
          - clusterrolebindings
        scope: '*'
  matchConditions:
    - name: ours
      expression: (object != null && object.metadata.?name.orValue('').startsWith('holdpoint-') && object.metadata.name != 'holdpoint-installer') || (oldObject != null && oldObject.metadata.name.startsWith('holdpoint-') && oldObject.metadata.name != 'holdpoint-installer')
  validations:
    - expression: "(request.userInfo.username in ['${installer}']) || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/N2B: Only the installer may write ClusterRoles and ClusterRoleBindings whose names start with holdpoint-. Ask the installer, or choose another name."
      reason: Forbidden
    - expression: request.operation != 'DELETE'
      message: "holdpoint/N2B: Holdpoint's ClusterRoles and ClusterRoleBindings cannot be deleted, even by the installer, because running applies depend on them. To remove a stack or Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n2b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "taking the permissions of Holdpoint's identities away, or giving them more"
spec:
  policyName: holdpoint-n2b
  validationActions:
    - Deny
    - Audit

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-p1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "forged, old and blanket grants"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-approvals
            - holdpoint-none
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
          - roles
          - rolebindings
        scope: '*'
  variables:
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: gone
      expression: request.operation == 'DELETE'
    - name: binding
      expression: request.resource.resource == 'rolebindings'
    - name: rules
      expression: "variables.gone || variables.binding || dyn(object.rules) == null ? dyn([]) : dyn(object.rules)"
    - name: grant
      expression: |-
        variables.binding
          ? object.roleRef.kind == 'Role' && object.roleRef.name == object.metadata.name
            && size(object.?subjects.orValue([])) == 1
            && object.subjects[0].kind == 'ServiceAccount'
            && object.subjects[0].name == 'approved-plans'
            && object.subjects[0].?namespace.orValue('') == 'holdpoint-approvals'
          : size(variables.rules) == 1
            && variables.rules[0].?apiGroups.orValue([]) == ['holdpoint.dev']
            && variables.rules[0].?resources.orValue([]) == ['approvedplans']
            && variables.rules[0].?verbs.orValue([]) == ['apply']
            && variables.rules[0].?resourceNames.orValue([]) == [object.metadata.name]
    - name: installation
      expression: |-
        (request.userInfo.username in ['${installer}']) && !variables.gone && object.metadata.name.startsWith('holdpoint-') && (variables.binding
          ? object.roleRef.kind == 'Role'
            && object.?subjects.orValue([]).all(s, s.kind == 'ServiceAccount'
                && s.?namespace.orValue('') == 'holdpoint-system' && s.name == 'attestor')
          : variables.rules.all(r,
                r.?apiGroups.orValue([]) == ['rbac.authorization.k8s.io']))
  validations:
    - expression: "variables.attestor || variables.installation || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/P1: Only the attestor may change Roles and RoleBindings in this namespace, because they permit applies. To get a plan applied, have people approve its change."
      reason: Forbidden
    - expression: "!variables.attestor || (request.namespace == 'holdpoint-approvals' && (variables.gone ? !oldObject.metadata.name.startsWith('holdpoint-') : request.operation == 'CREATE' && variables.grant && !object.metadata.name.startsWith('holdpoint-')))"
      message: "holdpoint/P1: The attestor may only create or delete a grant: one Role and one RoleBinding with the same name, for one plan. To get a new grant, have people approve the change."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-p1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "forged, old and blanket grants"
spec:
  policyName: holdpoint-p1
  validationActions:
    - Deny
    - Audit

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-a2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "a change in somebody else's name, or one that plants metadata for later"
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
          - infrastructurechanges
        scope: '*'
  variables:
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: reserved
      expression: |-
        object.metadata.?annotations.orValue({}).exists(k, k.startsWith('holdpoint.dev/')
            && oldObject.?metadata.?annotations[k] != object.metadata.?annotations[k])
          || object.metadata.?labels.orValue({}).exists(k, k.startsWith('holdpoint.dev/')
            && oldObject.?metadata.?labels[k] != object.metadata.?labels[k])
    - name: pullRequest
      expression: object.spec.?source.?pullRequest.hasValue()
    - name: unapplied
      expression: object.spec.?source.?unapplied.hasValue()
  validations:
    - expression: |-
        request.operation != 'CREATE'
          || object.spec.requester == request.userInfo.username
          || (variables.controller && object.spec.requester.matches('^forge:.+:[^:]+$'))
      message: "holdpoint/A2: spec.requester must be your own user name. Use the name that `kubectl auth whoami` prints."
      reason: Forbidden
    - expression: request.operation != 'CREATE' || variables.controller || !object.spec.requester.startsWith('forge:')
      message: "holdpoint/A2: Only the operator may name a requester that starts with forge:. Set spec.requester to your own user name."
      reason: Forbidden
    - expression: request.operation != 'CREATE' || variables.controller || !(variables.pullRequest || variables.unapplied)
      message: "holdpoint/A2: Only the operator may create a change with source.pullRequest or source.unapplied. Use source.git or source.files."
      reason: Forbidden
    - expression: |-
        request.operation != 'CREATE' || !variables.controller
          || (object.spec.requester.startsWith('forge:') ? variables.pullRequest : variables.unapplied)
      message: "holdpoint/A2: The operator may create a change only for a pull request, in its author's name, or for unapplied commits, in its own. Create other changes as an agent."
      reason: Forbidden
    - expression: |-
        request.operation != 'UPDATE' || !variables.controller
          || ((variables.pullRequest || variables.unapplied) && has(object.spec.withdrawal))
        || (variables.pullRequest && oldObject.spec.?draft.orValue(false) && !object.spec.?draft.orValue(true))
      message: "holdpoint/A2: The operator may only withdraw a change that it created, or mark it ready. Ask the requester to set spec.withdrawal."
      reason: Forbidden
    - expression: "variables.controller || (size(object.metadata.?ownerReferences.orValue([])) == 0 && size(object.metadata.?finalizers.orValue([])) == 0)"
      message: "holdpoint/A2: A change cannot have ownerReferences or finalizers. Remove them."
      reason: Forbidden
    - expression: variables.controller || !variables.reserved
      message: "holdpoint/A2: Annotations and labels that start with holdpoint.dev/ are reserved. Use another prefix."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-a2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "a change in somebody else's name, or one that plants metadata for later"
spec:
  policyName: holdpoint-a2
  validationActions:
    - Deny
    - Audit

{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-s1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: settings as the back door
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
          - infrastructurestacks
          - infrastructurestacks/status
          - changerepositories
          - changerepositories/status
          - changepolicies
          - changepolicies/status
          - approverrosters
          - approverrosters/status
          - deletionguards
          - deletionguards/status
          - breakglasses
          - breakglasses/status
          - stackstates
        scope: '*'
  variables:
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: installer
      expression: "(request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}'])"
    - name: status
      expression: has(request.subResource) && request.subResource == 'status'
    - name: settings
      expression: "request.resource.resource in ['infrastructurestacks', 'changerepositories', 'changepolicies', 'approverrosters', 'deletionguards']"
    - name: state
      expression: request.resource.resource == 'stackstates'
    - name: exception
      expression: request.resource.resource == 'breakglasses'
    - name: created
      expression: request.operation == 'CREATE'
    - name: edited
      expression: variables.created || object.spec != oldObject.spec
  validations:
    - expression: "!(variables.settings || variables.state) || variables.status || !variables.edited || variables.installer || (variables.attestor && (variables.state ? variables.created : request.resource.resource != 'changerepositories' && (request.resource.resource != 'approverrosters' || !variables.created)))"
      message: "holdpoint/S1: Only the installer may apply Holdpoint's settings. Change them by signed pull request, or sign them with `holdpoint settings sign` and ask the installer to apply them."
      reason: Forbidden
    - expression: '!variables.settings || !variables.status || variables.controller || variables.attestor'
      message: "holdpoint/S1: Only the operator and the attestor may update the status of settings. Edit the spec instead."
      reason: Forbidden
    - expression: request.resource.resource != 'changerepositories' || !variables.status || variables.attestor || object.?status.?undelivered == oldObject.?status.?undelivered
      message: "holdpoint/S1: Only the attestor may set status.undelivered. Leave that field unchanged."
      reason: Forbidden
    - expression: "!variables.exception || !variables.status || (request.userInfo.username == 'system:serviceaccount:holdpoint-system:canary' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
      message: "holdpoint/S1: Only the canary may update the status of a BreakGlass. Run `holdpoint doctor` to see whether it was accepted."
      reason: Forbidden
    - expression: '!variables.state || !variables.created || (object.metadata.name == object.spec.stack && object.spec.applyAccount == object.spec.stack)'
      message: "holdpoint/S1: A StackState and its apply account must have the name of their stack. Set metadata.name and spec.applyAccount to the value of spec.stack."
      reason: Forbidden
    - expression: request.resource.resource != 'infrastructurestacks' || variables.status || (object.spec.?accounts.?apply.orValue(object.metadata.name) == object.metadata.name && object.spec.?accounts.?plan.orValue(object.metadata.name) == object.metadata.name)
      message: "holdpoint/S1: spec.accounts.plan and spec.accounts.apply must equal the stack's name. Remove spec.accounts to use that default."
      reason: Forbidden
    - expression: request.resource.resource != 'infrastructurestacks' || !variables.created || size(object.metadata.name) <= 63
      message: "holdpoint/S1: A stack's name can have at most 63 characters, because it is used as a label. Choose a shorter one."
      reason: Forbidden
    - expression: "!variables.exception || !variables.created || ((has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && object.spec.requester == request.userInfo.username)"
      message: "holdpoint/S1: Only a member of the group holdpoint-breakglass may create a BreakGlass. Ask one to create it, with their own user name in spec.requester."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-s1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: settings as the back door
spec:
  policyName: holdpoint-s1
  validationActions:
    - Deny
    - Audit
{{- end }}

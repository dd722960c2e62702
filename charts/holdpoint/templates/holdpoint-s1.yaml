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
      message: "holdpoint/S1: settings are written by the installer, in a version that people signed (holdpoint settings sign); sign it and have the installer apply it"
      reason: Forbidden
    - expression: '!variables.settings || !variables.status || variables.controller || variables.attestor'
      message: "holdpoint/S1: the status of settings is written by the controller and the attestor; edit its spec"
      reason: Forbidden
    - expression: request.resource.resource != 'changerepositories' || !variables.status || variables.attestor || object.?status.?undelivered == oldObject.?status.?undelivered
      message: "holdpoint/S1: only the attestor writes status.undelivered, which has the end of a wait; leave it as it is"
      reason: Forbidden
    - expression: "!variables.exception || !variables.status || (request.userInfo.username == 'system:serviceaccount:holdpoint-system:canary' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
      message: "holdpoint/S1: whether an exception was used is written by the canary; `holdpoint doctor` says what it sees"
      reason: Forbidden
    - expression: '!variables.state || !variables.created || (object.metadata.name == object.spec.stack && object.spec.applyAccount == object.spec.stack)'
      message: "holdpoint/S1: a StackState and its apply account are named as their stack; give all three one name"
      reason: Forbidden
    - expression: request.resource.resource != 'infrastructurestacks' || variables.status || (object.spec.?accounts.?apply.orValue(object.metadata.name) == object.metadata.name && object.spec.?accounts.?plan.orValue(object.metadata.name) == object.metadata.name)
      message: "holdpoint/S1: spec.accounts.plan and apply are named as the stack: rules F5, L2 and R1 know its accounts by that name; name them so"
      reason: Forbidden
    - expression: request.resource.resource != 'infrastructurestacks' || !variables.created || size(object.metadata.name) <= 63
      message: "holdpoint/S1: a stack's name labels its runs, so it has at most 63 characters; choose a shorter one"
      reason: Forbidden
    - expression: "!variables.exception || !variables.created || ((has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && object.spec.requester == request.userInfo.username)"
      message: "holdpoint/S1: an exception is made by a person of the group holdpoint-breakglass, in their own name; ask one of them"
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

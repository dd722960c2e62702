{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "one person, the garbage collector or an operator's bug deleting what protects"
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
          - DELETE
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
    - name: confirmed
      expression: "oldObject.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('')"
    - name: plan
      expression: "request.resource.resource == 'infrastructureplans' && (request.userInfo.username == 'system:serviceaccount:holdpoint-system:retention' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
  validations:
    - expression: "variables.plan || oldObject.metadata.?deletionTimestamp.hasValue() || ((has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && variables.confirmed != '' && variables.confirmed.startsWith(variables.mark) && variables.confirmed != variables.mark + request.userInfo.username)"
      message: "holdpoint/D2: Deleting this object requires two people of the group holdpoint-breakglass. One annotates it with holdpoint.dev/delete-confirmed-by=<metadata.generation>:<their own user name>, and the other deletes it. For a StackState, use status.fence as the number. After an edit or an apply, annotate it again."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "one person, the garbage collector or an operator's bug deleting what protects"
spec:
  policyName: holdpoint-d2
  validationActions:
    - Deny
    - Audit
{{- end }}

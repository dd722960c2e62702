{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-f5
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "the controller acting as attestor and back, and anybody else writing a status"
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
          - infrastructurechanges/status
        scope: '*'
  variables:
    - name: pod
      expression: "request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) ? string(request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].orValue([''])[0]) : ''"
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: apply
      expression: "variables.pod != '' && request.userInfo.username == 'system:serviceaccount:holdpoint-runs-apply:' + oldObject.spec.stacks[0]"
    - name: from
      expression: oldObject.?status.?phase.orValue('')
    - name: to
      expression: object.?status.?phase.orValue('')
    - name: moves
      expression: variables.from != variables.to
    - name: edge
      expression: variables.from + '>' + variables.to
  validations:
    - expression: variables.controller || variables.attestor || variables.apply
      message: "holdpoint/F5: Only the operator, the attestor and the stack's apply run may update the status of a change. To approve it, use its pull request or `holdpoint approve`."
      reason: Forbidden
    - expression: "!variables.moves || (variables.controller && variables.edge in ['>Pending', 'Pending>Open', 'Open>Planning', 'Planning>AwaitingApproval', 'Planning>Reviewed', 'Reviewed>Planning', 'Planning>Drafted', 'Drafted>Planning', 'Pending>Refused', 'Open>Refused', 'Planning>Refused', 'Planning>Failed', 'Refused>Planning', 'AwaitingApproval>Planning', 'Approved>Planning', 'Rejected>Planning', 'Pending>Withdrawn', 'Pending>Superseded', 'Pending>Expired', 'Pending>Merged', 'Open>Withdrawn', 'Open>Superseded', 'Open>Expired', 'Open>Merged', 'Planning>Withdrawn', 'Planning>Superseded', 'Planning>Expired', 'Planning>Merged', 'Refused>Withdrawn', 'Refused>Superseded', 'Refused>Expired', 'Refused>Merged', 'Reviewed>Withdrawn', 'Reviewed>Superseded', 'Reviewed>Expired', 'Reviewed>Merged', 'Drafted>Withdrawn', 'Drafted>Superseded', 'Drafted>Expired', 'Drafted>Merged', 'AwaitingApproval>Withdrawn', 'AwaitingApproval>Superseded', 'AwaitingApproval>Expired', 'AwaitingApproval>Merged', 'Rejected>Withdrawn', 'Rejected>Superseded', 'Rejected>Expired', 'Rejected>Merged', 'Approved>Withdrawn', 'Approved>Superseded', 'Approved>Expired', 'Approved>Merged']) || (variables.attestor && variables.edge in ['AwaitingApproval>Approved', 'AwaitingApproval>Rejected', 'Rejected>AwaitingApproval', 'Rejected>Planning', 'Approved>Failed', 'Applying>Failed']) || (variables.apply && variables.edge in ['Approved>Applying', 'Applying>Applied', 'Applying>Failed'])"
      message: "holdpoint/F5: This component may not make this phase transition. Approve, reject or withdraw the change, and Holdpoint updates the phase."
      reason: Forbidden
    - expression: |-
        variables.edge != 'Rejected>Planning' || variables.attestor
          || object.?status.?round.orValue(0) > oldObject.?status.?round.orValue(0)
      message: "holdpoint/F5: A rejected round cannot be planned again. Raise status.round to start a new one."
      reason: Forbidden
    - expression: variables.attestor || (object.?status.?approval == oldObject.?status.?approval && object.?status.?votes == oldObject.?status.?votes && object.?status.?stop == oldObject.?status.?stop && object.?status.?rejections == oldObject.?status.?rejections)
      message: "holdpoint/F5: Only the attestor may set status.approval, status.votes, status.stop, status.rejections. Propose, approve or withdraw the change instead."
      reason: Forbidden
    - expression: variables.controller || (object.?status.?branch == oldObject.?status.?branch && object.?status.?baseCommit == oldObject.?status.?baseCommit && object.?status.?plan == oldObject.?status.?plan && object.?status.?round == oldObject.?status.?round && object.?status.?run == oldObject.?status.?run && object.?status.?findings == oldObject.?status.?findings && object.?status.?tier == oldObject.?status.?tier && object.?status.?summary == oldObject.?status.?summary && object.?status.?diff == oldObject.?status.?diff && object.?status.?draft == oldObject.?status.?draft && object.?status.?pullRequest == oldObject.?status.?pullRequest)
      message: "holdpoint/F5: Only the operator may set status.branch, status.baseCommit, status.plan, status.round, status.run, status.findings, status.tier, status.summary, status.diff, status.draft, status.pullRequest. Propose, approve or withdraw the change instead."
      reason: Forbidden
    - expression: variables.apply || (object.?status.?order == oldObject.?status.?order && object.?status.?progress == oldObject.?status.?progress)
      message: "holdpoint/F5: Only the apply run may set status.order, status.progress. Propose, approve or withdraw the change instead."
      reason: Forbidden
    - expression: |-
        !variables.apply
          || (variables.edge == 'Approved>Applying' && object.?status.?order.?podUid.orValue('') == variables.pod)
          || (variables.from == 'Applying' && oldObject.?status.?order.?podUid.orValue('') == variables.pod
              && object.?status.?order == oldObject.?status.?order)
          || (variables.from == 'Approved' && !variables.moves
              && object.?status.?order == oldObject.?status.?order
              && object.?status.?progress == oldObject.?status.?progress
            && object.?status.?outcome == oldObject.?status.?outcome)
      message: "holdpoint/F5: Only the apply pod in status.order.podUid may report on this apply. Wait until that pod has finished."
      reason: Forbidden
    - expression: object.?status.?outcome == oldObject.?status.?outcome || variables.apply || (variables.attestor && variables.to == 'Failed') || (variables.controller && variables.edge == 'Planning>Failed') || (variables.controller && variables.from == 'Applied' && object.?status.?outcome.?result == oldObject.?status.?outcome.?result && object.?status.?outcome.?message == oldObject.?status.?outcome.?message && object.?status.?outcome.?serialBefore == oldObject.?status.?outcome.?serialBefore && object.?status.?outcome.?serialAfter == oldObject.?status.?outcome.?serialAfter && object.?status.?outcome.?orphans == oldObject.?status.?outcome.?orphans)
      message: "holdpoint/F5: Only the apply run may set status.outcome, or the attestor if that run is lost; the operator may only add the merge or a failed plan. Wait for them to report the result."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-f5
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "the controller acting as attestor and back, and anybody else writing a status"
spec:
  policyName: holdpoint-f5
  validationActions:
    - Deny
    - Audit
{{- end }}

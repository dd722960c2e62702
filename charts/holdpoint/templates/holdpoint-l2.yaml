{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-l2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "anyone else, and another stack's run, writing lock or state"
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
          - stackstates/status
        scope: '*'
  variables:
    - name: pod
      expression: "request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) ? string(request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].orValue([''])[0]) : ''"
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: holder
      expression: "has(oldObject.status) && has(oldObject.status.lock) ? oldObject.status.lock.holder : object.?status.?lock.?holder.orValue('')"
    - name: apply
      expression: variables.pod != '' && variables.holder == variables.pod && request.userInfo.username == 'system:serviceaccount:holdpoint-runs-apply:' + oldObject.spec.applyAccount
    - name: tidies
      expression: variables.attestor && object.?status.?fence == oldObject.?status.?fence && object.?status.?lastOrder == oldObject.?status.?lastOrder && object.?status.?lineage == oldObject.?status.?lineage && object.?status.?current == oldObject.?status.?current && object.?status.?established == oldObject.?status.?established && (!object.?status.?lock.hasValue() || object.?status.?lock == oldObject.?status.?lock) && (!object.?status.?unmerged.hasValue() || object.?status.?unmerged == oldObject.?status.?unmerged)
    - name: recovers
      expression: "(request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}']) && variables.holder == 'recovery' && oldObject.?status.?recovery.hasValue() && object.?status.?unmerged == oldObject.?status.?unmerged && ((!oldObject.?status.?current.hasValue() && object.?status.?current.hasValue() && object.status.current.lineage == oldObject.status.recovery.lineage && object.status.current.serial == oldObject.status.recovery.serial && object.status.current.digest == oldObject.status.recovery.digest && object.status.current.secrets.all(s, s.startsWith('recovered-'))) || (object.?status.?lineage == oldObject.?status.?lineage && object.?status.?current == oldObject.?status.?current && object.?status.?established == oldObject.?status.?established && !(oldObject.?status.?current.hasValue() && object.?status.?lock.hasValue())))"
    - name: said
      expression: "oldObject.metadata.?annotations['holdpoint.dev/unlock-confirmed-by'].orValue('')"
    - name: unlocks
      expression: "(has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && variables.said.startsWith(string(oldObject.?status.?fence.orValue(0)) + ':') && variables.said != string(oldObject.?status.?fence.orValue(0)) + ':' + request.userInfo.username && !object.?status.?lock.hasValue() && object.?status.?fence == oldObject.?status.?fence && object.?status.?lastOrder == oldObject.?status.?lastOrder && object.?status.?lineage == oldObject.?status.?lineage && object.?status.?current == oldObject.?status.?current && object.?status.?established == oldObject.?status.?established && object.?status.?unmerged == oldObject.?status.?unmerged && object.?status.?ledger == oldObject.?status.?ledger"
  validations:
    - expression: variables.apply || variables.tidies || variables.unlocks || variables.recovers
      message: "holdpoint/L2: Only the apply pod that holds the lock may update a stack's lock and state. Freeing a lock by force requires two people of the group holdpoint-breakglass: see `holdpoint state unlock --help`. By hand, one annotates this object with holdpoint.dev/unlock-confirmed-by=<fence>:<their own user name>, and the other clears status.lock."
      reason: Forbidden
    - expression: variables.attestor || object.?status.?ledger == oldObject.?status.?ledger
      message: "holdpoint/L2: Only the attestor may update status.ledger, which follows the branch holdpoint-ledger. Leave that field unchanged."
      reason: Forbidden
    - expression: variables.attestor || object.?status.?recovery == oldObject.?status.?recovery
      message: "holdpoint/L2: Only the attestor may set status.recovery, from a signed takeover. To recover a stack, see docs/operate/disaster-recovery.md."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-l2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "anyone else, and another stack's run, writing lock or state"
spec:
  policyName: holdpoint-l2
  validationActions:
    - Deny
    - Audit
{{- end }}

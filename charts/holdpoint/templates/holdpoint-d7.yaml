{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d7
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: losing or swapping the bytes of a state or a plan
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-state
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - secrets
        scope: '*'
  variables:
    - name: pod
      expression: "request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) ? string(request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].orValue([''])[0]) : ''"
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: apply
      expression: request.userInfo.username.startsWith('system:serviceaccount:holdpoint-runs-apply:') && variables.pod != ''
    - name: stack
      expression: "request.userInfo.username.replace('system:serviceaccount:holdpoint-runs-apply:', '')"
  validations:
    - expression: "request.operation != 'CREATE' || (variables.controller && object.type == 'holdpoint.dev/plan') || (variables.controller && object.type == 'holdpoint.dev/outputs' && object.metadata.name.startsWith('outputs-')) || (variables.controller && object.type == 'holdpoint.dev/log' && object.metadata.name.startsWith('log-')) || (object.type == 'holdpoint.dev/candidate' && object.metadata.name.startsWith('import-') && !request.userInfo.username.startsWith('system:serviceaccount:holdpoint-')) || (object.type == 'holdpoint.dev/state' && object.metadata.name.startsWith('recovered-') && (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}'])) || (variables.apply && object.type in ['holdpoint.dev/state', 'holdpoint.dev/candidate', 'holdpoint.dev/log'])"
      message: "holdpoint/D7: Only Holdpoint may create Secrets in holdpoint-state. To upload a state, run `holdpoint state import`. Store other Secrets in another namespace."
      reason: Forbidden
    - expression: "request.operation != 'CREATE' || !variables.apply || (object.metadata.?labels[?'holdpoint.dev/stack'].orValue('') == variables.stack && object.metadata.name.matches('^' + object.type.replace('holdpoint.dev/', '') + '-' + variables.stack.replace('.', '[.]') + '-[a-z0-9]+-[0-9]+$'))"
      message: "holdpoint/D7: An apply run may create Secrets only for its own stack. Name the Secret TYPE-STACK-DIGEST-NUMBER, and label it holdpoint.dev/stack=STACK."
      reason: Forbidden
    - expression: "request.operation != 'CREATE' || (object.?immutable.orValue(false) && size(object.metadata.?ownerReferences.orValue([])) == 0)"
      message: "holdpoint/D7: A Secret in holdpoint-state must be immutable and have no owner. Set immutable to true, and remove ownerReferences."
      reason: Forbidden
    - expression: "request.operation != 'UPDATE' || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) || ((request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue()) && oldObject.?type.orValue('') == 'holdpoint.dev/state' && (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion', 'labels'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) && [object.metadata.?labels.orValue({}), oldObject.metadata.?labels.orValue({})].all(o, o.all(k, k == 'holdpoint.dev/expired-at-fence' || object.metadata.?labels[?k] == oldObject.metadata.?labels[?k])))"
      message: "holdpoint/D7: A Secret in holdpoint-state cannot be changed. To return to an earlier state, run `holdpoint state restore`."
      reason: Forbidden
    - expression: "request.operation != 'CREATE' || !object.metadata.?labels[?'holdpoint.dev/expired-at-fence'].hasValue()"
      message: "holdpoint/D7: Only the attestor may mark a state as expired. Remove the label holdpoint.dev/expired-at-fence."
      reason: Forbidden
    - expression: "request.operation != 'DELETE' || ((oldObject.?type.orValue('') in ['holdpoint.dev/plan', 'holdpoint.dev/candidate', 'holdpoint.dev/log'] || (oldObject.?type.orValue('') == 'holdpoint.dev/state' && oldObject.metadata.?labels[?'holdpoint.dev/expired-at-fence'].hasValue())) && (request.userInfo.username == 'system:serviceaccount:holdpoint-system:retention' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue()))"
      message: "holdpoint/D7: Only retention may delete Secrets in holdpoint-state, and a state only after the attestor has marked it as expired. To delete old states, set stateRetention in a ChangePolicy."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d7
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: losing or swapping the bytes of a state or a plan
spec:
  policyName: holdpoint-d7
  validationActions:
    - Deny
    - Audit
{{- end }}

{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d5
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "stripping a finalizer, so that an object vanishes before it was tidied up behind"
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
          - UPDATE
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
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: kept
      expression: "oldObject.metadata.?finalizers.orValue([]).filter(f, f.startsWith('holdpoint.dev/')).all(f, f in object.metadata.?finalizers.orValue([]))"
  validations:
    - expression: variables.kept || variables.controller
      message: "holdpoint/D5: Only the operator may remove a holdpoint.dev/ finalizer. Wait until it has finished its cleanup."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d5
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "stripping a finalizer, so that an object vanishes before it was tidied up behind"
spec:
  policyName: holdpoint-d5
  validationActions:
    - Deny
    - Audit
{{- end }}

{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "deleting or reshaping our kinds, or serving them by somebody else"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - apiextensions.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - customresourcedefinitions
          - customresourcedefinitions/status
        scope: '*'
      - apiGroups:
          - apiregistration.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - apiservices
          - apiservices/status
        scope: '*'
  matchConditions:
    - name: ours
      expression: oldObject != null && oldObject.spec.?group.orValue('') == 'holdpoint.dev' || object != null && object.spec.?group.orValue('') == 'holdpoint.dev' || (object == null && oldObject == null)
  variables:
    - name: server
      expression: request.userInfo.username == 'system:apiserver'
    - name: kind
      expression: request.resource.resource == 'customresourcedefinitions'
    - name: status
      expression: has(request.subResource) && request.subResource == 'status'
  validations:
    - expression: request.operation != 'DELETE' || (variables.server && !variables.kind)
      message: "holdpoint/G3: Holdpoint's CRDs and their APIService cannot be deleted, because all stacks, locks and references to states would be lost. To remove Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
    - expression: "request.operation == 'DELETE' || (variables.server && (!variables.kind || variables.status)) || (variables.kind && !variables.status && (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}'])) || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/G3: Only the installer may change Holdpoint's CRDs, and only the API server may serve the group holdpoint.dev. Ask the installer to upgrade Holdpoint."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "deleting or reshaping our kinds, or serving them by somebody else"
spec:
  policyName: holdpoint-g3
  validationActions:
    - Deny
    - Audit
{{- end }}

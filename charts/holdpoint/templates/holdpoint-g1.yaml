{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: deleting or weakening a rule
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - admissionregistration.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - validatingadmissionpolicies
          - validatingadmissionpolicybindings
          - validatingwebhookconfigurations
          - mutatingwebhookconfigurations
          - mutatingadmissionpolicies
          - mutatingadmissionpolicybindings
        scope: '*'
  matchConditions:
    - name: ours
      expression: oldObject != null && oldObject.metadata.name.startsWith('holdpoint-') || object != null && object.metadata.?name.orValue('').startsWith('holdpoint-') || (object == null && oldObject == null)
  validations:
    - expression: request.operation != 'DELETE'
      message: "holdpoint/G1: Holdpoint's admission policies cannot be deleted. The installer may update them. To remove Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
    - expression: "request.operation == 'DELETE' || (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}']) || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/G1: Only the installer may create or update admission policies and webhook configurations whose names start with holdpoint-. Ask the installer, or choose another name."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: deleting or weakening a rule
spec:
  policyName: holdpoint-g1
  validationActions:
    - Deny
    - Audit
{{- end }}

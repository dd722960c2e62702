{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t3b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: nodes made by a bootstrap token
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - kube-system
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - secrets
        scope: '*'
  matchConditions:
    - name: a-bootstrap-token
      expression: "object.?type.orValue('') == 'bootstrap.kubernetes.io/token' && !(request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
  validations:
    - expression: "(request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}']) || request.userInfo.username in ['{{ join "', '" .Values.joiners }}']"
      message: "holdpoint/T3B: Only the installer may write a bootstrap token, because a node that joins with it can get Holdpoint's tokens. Ask the installer, or add this user to the chart value `joiners`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t3b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: nodes made by a bootstrap token
spec:
  policyName: holdpoint-t3b
  validationActions:
    - {{ if eq (.Values.hardening | default "Enforce") "Audit" }}Warn{{ else }}Deny{{ end }}
    - Audit
{{- end }}

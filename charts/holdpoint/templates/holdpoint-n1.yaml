{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "deleting or reopening our namespaces, and what lies in them with them"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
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
          - namespaces
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - UPDATE
        resources:
          - namespaces/status
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - namespaces/finalize
        scope: '*'
  matchConditions:
    - name: ours
      expression: "oldObject != null && oldObject.metadata.name in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release', 'holdpoint-secrets'] || object != null && object.metadata.?name.orValue('') in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release', 'holdpoint-secrets'] || has(request.name) && request.name in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release', 'holdpoint-secrets']"
  variables:
    - name: finalize
      expression: has(request.subResource) && request.subResource == 'finalize'
    - name: before
      expression: "oldObject == null ? {} : dyn(oldObject).metadata.?labels.orValue({})"
    - name: labels
      expression: "object == null ? {} : dyn(object).metadata.?labels.orValue({})"
    - name: tools
      expression: "variables.labels.all(k, variables.labels[?k] == variables.before[?k] || (k.matches('^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$') && (k != 'name' || variables.labels[k] in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release', 'holdpoint-secrets'])))"
    - name: limits
      expression: "variables.labels[?'app.kubernetes.io/part-of'].orValue('') == 'holdpoint' && variables.before.all(k, !k.startsWith('pod-security.') || variables.labels[?k] == variables.before[?k])"
  validations:
    - expression: request.operation != 'DELETE'
      message: "holdpoint/N1: Holdpoint's namespaces cannot be deleted, because states and keys would be lost. To remove Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
    - expression: "request.operation == 'DELETE' || variables.finalize || variables.labels == variables.before || (variables.tools && (request.operation == 'CREATE' || (variables.limits && (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}']))))"
      message: "holdpoint/N1: The labels of Holdpoint's namespaces cannot be changed, because Pod Security and webhooks depend on them. Only the installer may add those of Helm and GitOps tools. Exclude these namespaces from the tool that labels them."
      reason: Forbidden
    - expression: "!variables.finalize || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['{{ join "', '" .Values.controllerManagers }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:namespace-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/N1: Only the namespace controller may finalize one of Holdpoint's namespaces. Wait for it to finish."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "deleting or reopening our namespaces, and what lies in them with them"
spec:
  policyName: holdpoint-n1
  validationActions:
    - Deny
    - Audit
{{- end }}

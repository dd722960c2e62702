{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "taking permissions, room or trust away around an apply at work"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-system
            - holdpoint-agents
            - holdpoint-state
            - holdpoint-approvals
            - holdpoint-none
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
            - holdpoint-release
            - holdpoint-secrets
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
          - resourcequotas
          - limitranges
          - configmaps
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - UPDATE
        resources:
          - resourcequotas/status
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - serviceaccounts
        scope: '*'
      - apiGroups:
          - networking.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - networkpolicies
        scope: '*'
      - apiGroups:
          - rbac.authorization.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - roles
          - rolebindings
        scope: '*'
  matchConditions:
    - name: no-grant
      expression: "request.resource.group != 'rbac.authorization.k8s.io' || !(request.namespace in ['holdpoint-approvals', 'holdpoint-none'])"
  variables:
    - name: name
      expression: "object != null ? dyn(object).metadata.?name.orValue('') : dyn(oldObject).metadata.?name.orValue('')"
    - name: kind
      expression: request.resource.resource
    - name: counts
      expression: has(request.subResource) && request.subResource == 'status'
    - name: same
      expression: |-
        request.operation == 'UPDATE'
          && dyn(object).?automountServiceAccountToken == dyn(oldObject).?automountServiceAccountToken
          && object.metadata.?annotations.orValue({}).all(k, k.startsWith('openshift.io/')
            || oldObject.metadata.?annotations[?k] == object.metadata.?annotations[?k])
          && oldObject.metadata.?annotations.orValue({}).all(k, k.startsWith('openshift.io/')
            || k in object.metadata.?annotations.orValue({}))
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: stack_account
      expression: "request.operation == 'CREATE' && variables.kind == 'serviceaccounts' && request.namespace in ['holdpoint-runs-plan', 'holdpoint-runs-apply'] && !dyn(object).?automountServiceAccountToken.orValue(true) && size(dyn(object).metadata.?annotations.orValue({})) == 0 && size(dyn(object).?secrets.orValue([])) == 0 && size(dyn(object).?imagePullSecrets.orValue([])) == 0"
  validations:
    - expression: "variables.counts || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) || (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}']) || (variables.stack_account && variables.attestor) || (variables.kind == 'configmaps' ? (request.namespace != 'holdpoint-release' && variables.name != 'kube-root-ca.crt') || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['{{ join "', '" .Values.controllerManagers }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:root-ca-cert-publisher'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) : !(variables.kind in ['resourcequotas', 'limitranges']) && (request.namespace == 'holdpoint-release' || (variables.kind == 'serviceaccounts' && (request.namespace == 'holdpoint-agents' || variables.same || (request.operation == 'CREATE' && variables.name in ['default', 'builder', 'deployer'])))))"
      message: "holdpoint/N2: Only the installer may change Roles, RoleBindings, service accounts, quotas, network policies and Holdpoint's ConfigMaps in this namespace. Ask the installer to make this change."
      reason: Forbidden
    - expression: "request.operation != 'DELETE' || variables.kind == 'configmaps' || request.namespace == 'holdpoint-release' || (variables.kind == 'serviceaccounts' ? request.namespace == 'holdpoint-agents' || !(request.namespace in ['holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply'] || variables.name in ['controller', 'attestor', 'canary', 'retention', 'render', 'approved-plans']) : !variables.name.startsWith('holdpoint-'))"
      message: "holdpoint/N2: This object cannot be deleted, even by the installer, because running applies or agents depend on it. To remove a stack or Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
    - expression: "!variables.counts || request.userInfo.username == 'system:apiserver' || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['{{ join "', '" .Values.controllerManagers }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:resourcequota-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/N2: Only Kubernetes may update the status of a ResourceQuota in Holdpoint's namespaces, because wrong usage could keep a state from being stored. Ask the installer to change the quota."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "taking permissions, room or trust away around an apply at work"
spec:
  policyName: holdpoint-n2
  validationActions:
    - Deny
    - Audit
{{- end }}

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
    - expression: "request.operation == 'DELETE' || (request.userInfo.username in ['${installer}']) || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/G1: Only the installer may create or update admission policies and webhook configurations whose names start with holdpoint-. Ask the installer, or choose another name."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: deleting or weakening a rule
spec:
  policyName: holdpoint-g1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "rewriting a request between its writer and the rules, and reading the tokens of runs on their way"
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
        resources:
          - mutatingwebhookconfigurations
          - mutatingadmissionpolicies
          - validatingwebhookconfigurations
        scope: '*'
  variables:
    - name: hooks
      expression: "(has(dyn(object).webhooks) ? dyn(object).webhooks.map(w, {'rules': dyn(w.?rules.orValue([])), 'where': dyn(w.?namespaceSelector.orValue({})), 'which': dyn(w.?objectSelector.orValue({})), 'unless': dyn(w.?matchConditions.orValue([])), 'whom': dyn([dyn(w.?clientConfig.?url.orValue('')), dyn(w.?clientConfig.?service.orValue({}))]), 'server': dyn([w.?clientConfig.?url.orValue(''), w.?clientConfig.?service.?namespace.orValue(''), w.?clientConfig.?service.?name.orValue('')])}) : [{'rules': dyn(dyn(object).?spec.?matchConstraints.?resourceRules.orValue([])), 'where': dyn(dyn(object).?spec.?matchConstraints.?namespaceSelector.orValue({})), 'which': dyn({}), 'unless': dyn([]), 'whom': dyn(dyn(object).?spec), 'server': dyn([])}])"
    - name: before
      expression: "oldObject == null ? [] : (has(dyn(oldObject).webhooks) ? dyn(oldObject).webhooks.map(w, {'rules': dyn(w.?rules.orValue([])), 'where': dyn(w.?namespaceSelector.orValue({})), 'which': dyn(w.?objectSelector.orValue({})), 'unless': dyn(w.?matchConditions.orValue([])), 'whom': dyn([dyn(w.?clientConfig.?url.orValue('')), dyn(w.?clientConfig.?service.orValue({}))]), 'server': dyn([w.?clientConfig.?url.orValue(''), w.?clientConfig.?service.?namespace.orValue(''), w.?clientConfig.?service.?name.orValue('')])}) : [{'rules': dyn(dyn(oldObject).?spec.?matchConstraints.?resourceRules.orValue([])), 'where': dyn(dyn(oldObject).?spec.?matchConstraints.?namespaceSelector.orValue({})), 'which': dyn({}), 'unless': dyn([]), 'whom': dyn(dyn(oldObject).?spec), 'server': dyn([])}])"
    - name: fresh
      expression: "variables.hooks == variables.before ? [] : variables.hooks.filter(h, !variables.before.exists(b, b.whom == h.whom && b.where.?matchLabels.orValue({}).all(k, b.where.?matchLabels.orValue({})[?k] == h.where.?matchLabels.orValue({})[?k]) && b.where.?matchExpressions.orValue([]).all(e, (e.operator in ['NotIn', 'DoesNotExist'] && !e.key.matches('^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$')) || e in h.where.?matchExpressions.orValue([])) && b.which.?matchLabels.orValue({}).all(k, b.which.?matchLabels.orValue({})[?k] == h.which.?matchLabels.orValue({})[?k]) && b.which.?matchExpressions.orValue([]).all(e, e in h.which.?matchExpressions.orValue([])) && b.unless.all(c, c in h.unless) && h.rules.all(r, b.rules.exists(q, r.?apiGroups.orValue(['*']).all(v, v in q.?apiGroups.orValue(['*'])) && r.?apiVersions.orValue(['*']).all(v, v in q.?apiVersions.orValue(['*'])) && r.?resources.orValue(['*']).all(v, v in q.?resources.orValue(['*'])) && r.?operations.orValue(['*']).all(v, v in q.?operations.orValue(['*'])) && (q.?scope.orValue('*') == '*' || q.?scope == r.?scope)))))"
    - name: agreed
      expression: "object.metadata.name in ['${mutator}'] && (request.userInfo.username in ['${installer}'])"
    - name: validating
      expression: request.resource.resource == 'validatingwebhookconfigurations'
    - name: told
      expression: "variables.before.filter(b, !(b.unless.exists(c, c.expression.replace('\"', \"'\") == \"request.resource.group != 'authentication.k8s.io'\") || b.rules.all(r, r.?scope.orValue('*') == 'Namespaced' || !(r.?apiGroups.orValue(['*']).exists(g, g in ['*', 'authentication.k8s.io']) && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'tokenreviews'] && (k + '/').split('/')[1] in ['', '*']))))).map(b, b.server)"
  validations:
    - expression: "variables.agreed || variables.validating || variables.fresh.all(h, h.rules.all(r, !r.?apiGroups.orValue(['*']).exists(g, g in ['*', 'holdpoint.dev', 'apiextensions.k8s.io', 'admissionregistration.k8s.io', 'apiregistration.k8s.io', 'certificates.k8s.io', 'authentication.k8s.io', 'authorization.k8s.io']) && !(r.?apiGroups.orValue(['*']).exists(g, g == 'rbac.authorization.k8s.io') && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'clusterroles', 'clusterrolebindings']))))"
      message: "holdpoint/G2: This webhook or policy could modify resources that Holdpoint relies on: holdpoint.dev, cluster roles, token reviews, or all API groups. Limit it to the API groups that it needs, or add it to the chart value `mutators` and have the installer apply it."
      reason: Forbidden
    - expression: "variables.agreed || object.metadata.name + '=' + request.userInfo.username in ['${mutator}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))) || variables.validating || variables.fresh.all(h, h.where.?matchLabels.orValue({}).exists(k, !k.matches('^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$') || (k in ['kubernetes.io/metadata.name', 'name'] && !(h.where.matchLabels[k] in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release']))) || h.where.?matchExpressions.orValue([]).exists(e, (e.operator in ['In', 'Exists'] && !e.key.matches('^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$')) || (e.key in ['kubernetes.io/metadata.name', 'name'] && e.operator == 'In' && !e.values.exists(v, v in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release'])) || (e.key == 'kubernetes.io/metadata.name' && e.operator == 'NotIn' && ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release'].all(n, n in e.values)) || (e.key == 'app.kubernetes.io/part-of' && e.operator == 'NotIn' && 'holdpoint' in e.values)) || h.rules.all(r, !(r.?apiGroups.orValue(['*']).exists(g, g in ['', 'apps', 'batch', 'coordination.k8s.io', 'networking.k8s.io', 'rbac.authorization.k8s.io']) && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'pods', 'secrets', 'configmaps', 'serviceaccounts', 'resourcequotas', 'limitranges', 'leases', 'deployments', 'replicasets', 'jobs', 'cronjobs', 'roles', 'rolebindings', 'networkpolicies'])) || (r.?operations.orValue(['*']) == ['CREATE'] && r.?resources.orValue(['*']) == ['pods'] && (h.which.?matchLabels.orValue({}).exists(k, !['holdpoint.dev/', 'batch.kubernetes.io/', 'app.kubernetes.io/', 'job-name', 'controller-uid', 'pod-template-hash'].exists(p, k.startsWith(p))) || h.which.?matchExpressions.orValue([]).exists(e, e.operator in ['In', 'Exists'] && [e.key].exists(k, !['holdpoint.dev/', 'batch.kubernetes.io/', 'app.kubernetes.io/', 'job-name', 'controller-uid', 'pod-template-hash'].exists(p, k.startsWith(p)))))) || (r.?resources.orValue(['*']) == ['leases'] && size(h.which.?matchLabels.orValue({})) > 0)))"
      message: "holdpoint/G2: This webhook or policy could modify Holdpoint's pods, Secrets or permissions. Exclude Holdpoint's namespaces (namespaceSelector: app.kubernetes.io/part-of NotIn [holdpoint]), or add it to the chart value `mutators`, as NAME=USER if the installer does not apply it."
      reason: Forbidden
    - expression: "variables.agreed || object.metadata.name + '=' + request.userInfo.username in ['${mutator}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))) || !variables.validating || variables.fresh.all(h, h.server in variables.told || h.unless.exists(c, c.expression.replace('\"', \"'\") == \"request.resource.group != 'authentication.k8s.io'\") || h.rules.all(r, r.?scope.orValue('*') == 'Namespaced' || !(r.?apiGroups.orValue(['*']).exists(g, g in ['*', 'authentication.k8s.io']) && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'tokenreviews'] && (k + '/').split('/')[1] in ['', '*']))))"
      message: "holdpoint/G2: This webhook would receive the tokens of Holdpoint's runs in TokenReviews. Limit it to the API groups that it needs, add the match condition request.resource.group != 'authentication.k8s.io', or add it to the chart value `mutators`, as NAME=USER if the installer does not apply it."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "rewriting a request between its writer and the rules, and reading the tokens of runs on their way"
spec:
  policyName: holdpoint-g2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
    - expression: "request.operation == 'DELETE' || (variables.server && (!variables.kind || variables.status)) || (variables.kind && !variables.status && (request.userInfo.username in ['${installer}'])) || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/G3: Only the installer may change Holdpoint's CRDs, and only the API server may serve the group holdpoint.dev. Ask the installer to upgrade Holdpoint."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "deleting or reshaping our kinds, or serving them by somebody else"
spec:
  policyName: holdpoint-g3.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g3b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "serving a kind of Kubernetes by somebody else, who then says what was approved"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - apiregistration.k8s.io
        apiVersions:
          - '*'
        operations:
          - UPDATE
          - DELETE
        resources:
          - apiservices
        scope: '*'
  validations:
    - expression: request.userInfo.username == 'system:apiserver' || has(oldObject.spec.service) || (request.operation == 'UPDATE' && !has(object.spec.service))
      message: "holdpoint/G3B: The APIService of a built-in API cannot be deleted or pointed at a Service, because Holdpoint's admission policies rely on it. Serve your API under another group."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g3b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "serving a kind of Kubernetes by somebody else, who then says what was approved"
spec:
  policyName: holdpoint-g3b.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: saying that the rules are in force when they are not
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
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - coordination.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - leases
        scope: '*'
  matchConditions:
    - name: the-canarys
      expression: (object != null && object.metadata.name == 'holdpoint-canary') || (oldObject != null && oldObject.metadata.name == 'holdpoint-canary')
  validations:
    - expression: "(request.operation != 'DELETE' && (request.userInfo.username == 'system:serviceaccount:holdpoint-system:canary' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())) || ((request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) && object.metadata.?managedFields == oldObject.metadata.?managedFields)"
      message: "holdpoint/G4: Only the canary may write the Lease holdpoint-canary, and nobody may delete it. If it reports a problem, run `holdpoint doctor`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: saying that the rules are in force when they are not
spec:
  policyName: holdpoint-g4.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
    - expression: "variables.counts || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) || (request.userInfo.username in ['${installer}']) || (variables.stack_account && variables.attestor) || (variables.kind == 'configmaps' ? (request.namespace != 'holdpoint-release' && variables.name != 'kube-root-ca.crt') || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:root-ca-cert-publisher'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) : !(variables.kind in ['resourcequotas', 'limitranges']) && (request.namespace == 'holdpoint-release' || (variables.kind == 'serviceaccounts' && (request.namespace == 'holdpoint-agents' || variables.same || (request.operation == 'CREATE' && variables.name in ['default', 'builder', 'deployer'])))))"
      message: "holdpoint/N2: Only the installer may change Roles, RoleBindings, service accounts, quotas, network policies and Holdpoint's ConfigMaps in this namespace. Ask the installer to make this change."
      reason: Forbidden
    - expression: "request.operation != 'DELETE' || variables.kind == 'configmaps' || request.namespace == 'holdpoint-release' || (variables.kind == 'serviceaccounts' ? request.namespace == 'holdpoint-agents' || !(request.namespace in ['holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply'] || variables.name in ['controller', 'attestor', 'canary', 'retention', 'render', 'approved-plans']) : !variables.name.startsWith('holdpoint-'))"
      message: "holdpoint/N2: This object cannot be deleted, even by the installer, because running applies or agents depend on it. To remove a stack or Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
    - expression: "!variables.counts || request.userInfo.username == 'system:apiserver' || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:resourcequota-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/N2: Only Kubernetes may update the status of a ResourceQuota in Holdpoint's namespaces, because wrong usage could keep a state from being stored. Ask the installer to change the quota."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "taking permissions, room or trust away around an apply at work"
spec:
  policyName: holdpoint-n2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n2b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "taking the permissions of Holdpoint's identities away, or giving them more"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - rbac.authorization.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - clusterroles
          - clusterrolebindings
        scope: '*'
  matchConditions:
    - name: ours
      expression: (object != null && object.metadata.?name.orValue('').startsWith('holdpoint-') && object.metadata.name != 'holdpoint-installer') || (oldObject != null && oldObject.metadata.name.startsWith('holdpoint-') && oldObject.metadata.name != 'holdpoint-installer')
  validations:
    - expression: "(request.userInfo.username in ['${installer}']) || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/N2B: Only the installer may write ClusterRoles and ClusterRoleBindings whose names start with holdpoint-. Ask the installer, or choose another name."
      reason: Forbidden
    - expression: request.operation != 'DELETE'
      message: "holdpoint/N2B: Holdpoint's ClusterRoles and ClusterRoleBindings cannot be deleted, even by the installer, because running applies depend on them. To remove a stack or Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n2b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "taking the permissions of Holdpoint's identities away, or giving them more"
spec:
  policyName: holdpoint-n2b.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n2c.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: losing the keys that the roles sign with and decrypt states with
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
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - UPDATE
          - DELETE
        resources:
          - secrets
        scope: '*'
  matchConditions:
    - name: keys
      expression: "oldObject != null && oldObject.metadata.name in ['operator-signing', 'attestor-signing']"
  variables:
    - name: old
      expression: "dyn(oldObject).?data.orValue({})"
    - name: now
      expression: "object == null ? {} : dyn(object).?data.orValue({})"
  validations:
    - expression: request.operation != 'DELETE'
      message: "holdpoint/N2C: This Secret cannot be deleted, because it contains Holdpoint's keys for signing and for decrypting states. To rotate a key, see docs/security/keys.md."
      reason: Forbidden
    - expression: "request.operation == 'DELETE' || variables.old.all(name, name.replace('.aws-kms', '') in variables.now || name.replace('.aws-kms', '') + '.aws-kms' in variables.now)"
      message: "holdpoint/N2C: A key cannot be removed from this Secret, because stored states may need it. Add the new key and keep the old one; see docs/security/keys.md."
      reason: Forbidden
    - expression: "request.operation == 'DELETE' || !('states' in variables.old) || !('states' in variables.now) || size(variables.old['states']) < 4 || variables.now['states'].startsWith(variables.old['states'].substring(0, size(variables.old['states']) - 4))"
      message: "holdpoint/N2C: The existing keys in the entry `states` cannot be changed, because stored states are encrypted with them. Append the new key after them; see docs/security/keys.md."
      reason: Forbidden
    - expression: request.operation == 'DELETE' || !dyn(object).?immutable.orValue(false)
      message: "holdpoint/N2C: This Secret cannot be made immutable, because its keys could then never be rotated. Remove the field immutable."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n2c.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: losing the keys that the roles sign with and decrypt states with
spec:
  policyName: holdpoint-n2c.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-s1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: settings as the back door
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
          - infrastructurestacks
          - infrastructurestacks/status
          - changerepositories
          - changerepositories/status
          - changepolicies
          - changepolicies/status
          - approverrosters
          - approverrosters/status
          - deletionguards
          - deletionguards/status
          - breakglasses
          - breakglasses/status
          - stackstates
        scope: '*'
  variables:
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: installer
      expression: "(request.userInfo.username in ['${installer}'])"
    - name: status
      expression: has(request.subResource) && request.subResource == 'status'
    - name: settings
      expression: "request.resource.resource in ['infrastructurestacks', 'changerepositories', 'changepolicies', 'approverrosters', 'deletionguards']"
    - name: state
      expression: request.resource.resource == 'stackstates'
    - name: exception
      expression: request.resource.resource == 'breakglasses'
    - name: created
      expression: request.operation == 'CREATE'
    - name: edited
      expression: variables.created || object.spec != oldObject.spec
  validations:
    - expression: "!(variables.settings || variables.state) || variables.status || !variables.edited || variables.installer || (variables.attestor && (variables.state ? variables.created : request.resource.resource != 'changerepositories' && (request.resource.resource != 'approverrosters' || !variables.created)))"
      message: "holdpoint/S1: Only the installer may apply Holdpoint's settings. Change them by signed pull request, or sign them with `holdpoint settings sign` and ask the installer to apply them."
      reason: Forbidden
    - expression: '!variables.settings || !variables.status || variables.controller || variables.attestor'
      message: "holdpoint/S1: Only the operator and the attestor may update the status of settings. Edit the spec instead."
      reason: Forbidden
    - expression: request.resource.resource != 'changerepositories' || !variables.status || variables.attestor || object.?status.?undelivered == oldObject.?status.?undelivered
      message: "holdpoint/S1: Only the attestor may set status.undelivered. Leave that field unchanged."
      reason: Forbidden
    - expression: "!variables.exception || !variables.status || (request.userInfo.username == 'system:serviceaccount:holdpoint-system:canary' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
      message: "holdpoint/S1: Only the canary may update the status of a BreakGlass. Run `holdpoint doctor` to see whether it was accepted."
      reason: Forbidden
    - expression: '!variables.state || !variables.created || (object.metadata.name == object.spec.stack && object.spec.applyAccount == object.spec.stack)'
      message: "holdpoint/S1: A StackState and its apply account must have the name of their stack. Set metadata.name and spec.applyAccount to the value of spec.stack."
      reason: Forbidden
    - expression: request.resource.resource != 'infrastructurestacks' || variables.status || (object.spec.?accounts.?apply.orValue(object.metadata.name) == object.metadata.name && object.spec.?accounts.?plan.orValue(object.metadata.name) == object.metadata.name)
      message: "holdpoint/S1: spec.accounts.plan and spec.accounts.apply must equal the stack's name. Remove spec.accounts to use that default."
      reason: Forbidden
    - expression: request.resource.resource != 'infrastructurestacks' || !variables.created || size(object.metadata.name) <= 63
      message: "holdpoint/S1: A stack's name can have at most 63 characters, because it is used as a label. Choose a shorter one."
      reason: Forbidden
    - expression: "!variables.exception || !variables.created || ((has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && object.spec.requester == request.userInfo.username)"
      message: "holdpoint/S1: Only a member of the group holdpoint-breakglass may create a BreakGlass. Ask one to create it, with their own user name in spec.requester."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-s1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: settings as the back door
spec:
  policyName: holdpoint-s1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-s2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "a forged plan, or one that changes after review"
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
          - infrastructureplans
        scope: '*'
  variables:
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
  validations:
    - expression: request.operation != 'CREATE' || (variables.controller && request.namespace == 'holdpoint-state')
      message: "holdpoint/S2: Only the operator may create an InfrastructurePlan, and only in holdpoint-state. Propose a change to get a plan."
      reason: Forbidden
    - expression: request.operation != 'UPDATE' || object.metadata.?labels == oldObject.metadata.?labels
      message: "holdpoint/S2: The labels of an InfrastructurePlan cannot be changed. Use an annotation instead."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-s2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "a forged plan, or one that changes after review"
spec:
  policyName: holdpoint-s2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "deletecollection: everything of a kind in one request"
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
  validations:
    - expression: has(request.name) && request.name != ''
      message: "holdpoint/D1: Protected objects cannot be deleted as a collection. Delete each one by name."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "deletecollection: everything of a kind in one request"
spec:
  policyName: holdpoint-d1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
  name: holdpoint-d2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "one person, the garbage collector or an operator's bug deleting what protects"
spec:
  policyName: holdpoint-d2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: confirming a deletion in somebody else's name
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
    - name: mark
      expression: "request.resource.resource == 'stackstates' ? string(oldObject.?status.?fence.orValue(0)) + ':' : string(oldObject.metadata.?generation.orValue(0)) + ':'"
    - name: before
      expression: "oldObject.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('')"
    - name: after
      expression: "object.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('')"
  validations:
    - expression: "variables.after == variables.before || variables.after == '' || (variables.after == variables.mark + request.userInfo.username && (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && !oldObject.?status.?lock.hasValue())"
      message: "holdpoint/D3: Only a member of the group holdpoint-breakglass may set holdpoint.dev/delete-confirmed-by, and only in their own name. Set it to <metadata.generation>:<your own user name>. For a StackState, use status.fence as the number, and wait until it is unlocked."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: confirming a deletion in somebody else's name
spec:
  policyName: holdpoint-d3.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-b1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: an exception that one person makes alone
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
          - breakglasses
        scope: '*'
  variables:
    - name: before
      expression: "oldObject == null ? '' : oldObject.metadata.?annotations['holdpoint.dev/confirmed-by'].orValue('')"
    - name: after
      expression: "object.metadata.?annotations['holdpoint.dev/confirmed-by'].orValue('')"
  validations:
    - expression: "variables.after == variables.before || (request.operation == 'UPDATE' && (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && variables.after == request.userInfo.username && object.spec.requester != request.userInfo.username)"
      message: "holdpoint/B1: Only a second member of the group holdpoint-breakglass may confirm a BreakGlass. Ask someone other than its requester to set holdpoint.dev/confirmed-by to their own user name."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-b1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: an exception that one person makes alone
spec:
  policyName: holdpoint-b1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: an ownerReference that makes the garbage collector delete what protects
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
  validations:
    - expression: "size(object.metadata.?ownerReferences.orValue([])) == 0"
      message: "holdpoint/D4: A protected object cannot have ownerReferences, because garbage collection would delete it. Remove them."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: an ownerReference that makes the garbage collector delete what protects
spec:
  policyName: holdpoint-d4.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d5.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
  name: holdpoint-d5.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "stripping a finalizer, so that an object vanishes before it was tidied up behind"
spec:
  policyName: holdpoint-d5.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d6.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: planting an owner or a confirmation at creation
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
  validations:
    - expression: "size(object.metadata.?ownerReferences.orValue([])) == 0"
      message: "holdpoint/D6: A protected object cannot have ownerReferences, because garbage collection would delete it. Remove them."
      reason: Forbidden
    - expression: "object.metadata.?annotations['holdpoint.dev/delete-confirmed-by'].orValue('') == ''"
      message: "holdpoint/D6: A new object cannot have the annotation holdpoint.dev/delete-confirmed-by, which confirms a deletion. Create the object without it."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d6.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: planting an owner or a confirmation at creation
spec:
  policyName: holdpoint-d6.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d7.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
    - expression: "request.operation != 'CREATE' || (variables.controller && object.type == 'holdpoint.dev/plan') || (variables.controller && object.type == 'holdpoint.dev/outputs' && object.metadata.name.startsWith('outputs-')) || (variables.controller && object.type == 'holdpoint.dev/log' && object.metadata.name.startsWith('log-')) || (object.type == 'holdpoint.dev/candidate' && object.metadata.name.startsWith('import-') && !request.userInfo.username.startsWith('system:serviceaccount:holdpoint-')) || (object.type == 'holdpoint.dev/state' && object.metadata.name.startsWith('recovered-') && (request.userInfo.username in ['${installer}'])) || (variables.apply && object.type in ['holdpoint.dev/state', 'holdpoint.dev/candidate', 'holdpoint.dev/log'])"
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
  name: holdpoint-d7.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: losing or swapping the bytes of a state or a plan
spec:
  policyName: holdpoint-d7.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-d8.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: deleting a change while its order is out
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
          - infrastructurechanges
        scope: '*'
  validations:
    - expression: "!(oldObject.?status.?phase.orValue('') in ['Approved', 'Applying']) && (oldObject.?status.?phase.orValue('') != 'Applied' || oldObject.?status.?outcome.?merged.orValue('') != '' || ((oldObject.?spec.?targets.hasValue() || oldObject.?spec.?refresh.orValue('') == 'Only') && oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'Recorded' && c.status == 'True')))"
      message: "holdpoint/D8: A change cannot be deleted while it is Approved, Applying, or Applied and not merged, because its stack would stay blocked. Withdraw it with `holdpoint cancel`, or wait until it ends. If it is applied and cannot be merged, merge it by hand."
      reason: Forbidden
    - expression: "!((request.userInfo.username == 'system:serviceaccount:holdpoint-system:retention' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())) || oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'Recorded' && c.status == 'True')"
      message: "holdpoint/D8: Retention cannot delete a change before the ledger has recorded its end. Wait for the condition Recorded."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-d8.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: deleting a change while its order is out
spec:
  policyName: holdpoint-d8.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-a1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: an agent using any permission that sloppy RBAC gave it
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - '*'
        apiVersions:
          - '*'
        operations:
          - '*'
        resources:
          - '*/*'
        scope: '*'
  matchConditions:
    - name: is-an-agent
      expression: "request.userInfo.username.startsWith('system:serviceaccount:holdpoint-agents:') || request.userInfo.username.startsWith('holdpoint-agent:') || (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:serviceaccounts:holdpoint-agents')) || request.userInfo.username in ['${agent}']"
  variables:
    - name: change
      expression: request.resource.group == 'holdpoint.dev' && request.resource.resource == 'infrastructurechanges' && (!has(request.subResource) || request.subResource == '')
  validations:
    - expression: |-
        variables.change && ((request.operation == 'CREATE' && !dyn(object).spec.?source.?state.hasValue())
          || (request.operation == 'UPDATE'
              && oldObject.spec.requester == request.userInfo.username
              && (has(object.spec.withdrawal)
                    || (dyn(oldObject).spec.?draft.orValue(false) && !dyn(object).spec.?draft.orValue(true)))))
      message: "holdpoint/A1: An agent may only create an InfrastructureChange, and withdraw its own or mark it ready. Propose this as a change, which people review and Holdpoint applies. Only a person may import a state."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-a1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: an agent using any permission that sloppy RBAC gave it
spec:
  policyName: holdpoint-a1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-a2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "a change in somebody else's name, or one that plants metadata for later"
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
          - infrastructurechanges
        scope: '*'
  variables:
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: reserved
      expression: |-
        object.metadata.?annotations.orValue({}).exists(k, k.startsWith('holdpoint.dev/')
            && oldObject.?metadata.?annotations[k] != object.metadata.?annotations[k])
          || object.metadata.?labels.orValue({}).exists(k, k.startsWith('holdpoint.dev/')
            && oldObject.?metadata.?labels[k] != object.metadata.?labels[k])
    - name: pullRequest
      expression: object.spec.?source.?pullRequest.hasValue()
    - name: unapplied
      expression: object.spec.?source.?unapplied.hasValue()
  validations:
    - expression: |-
        request.operation != 'CREATE'
          || object.spec.requester == request.userInfo.username
          || (variables.controller && object.spec.requester.matches('^forge:.+:[^:]+$'))
      message: "holdpoint/A2: spec.requester must be your own user name. Use the name that `kubectl auth whoami` prints."
      reason: Forbidden
    - expression: request.operation != 'CREATE' || variables.controller || !object.spec.requester.startsWith('forge:')
      message: "holdpoint/A2: Only the operator may name a requester that starts with forge:. Set spec.requester to your own user name."
      reason: Forbidden
    - expression: request.operation != 'CREATE' || variables.controller || !(variables.pullRequest || variables.unapplied)
      message: "holdpoint/A2: Only the operator may create a change with source.pullRequest or source.unapplied. Use source.git or source.files."
      reason: Forbidden
    - expression: |-
        request.operation != 'CREATE' || !variables.controller
          || (object.spec.requester.startsWith('forge:') ? variables.pullRequest : variables.unapplied)
      message: "holdpoint/A2: The operator may create a change only for a pull request, in its author's name, or for unapplied commits, in its own. Create other changes as an agent."
      reason: Forbidden
    - expression: |-
        request.operation != 'UPDATE' || !variables.controller
          || ((variables.pullRequest || variables.unapplied) && has(object.spec.withdrawal))
        || (variables.pullRequest && oldObject.spec.?draft.orValue(false) && !object.spec.?draft.orValue(true))
      message: "holdpoint/A2: The operator may only withdraw a change that it created, or mark it ready. Ask the requester to set spec.withdrawal."
      reason: Forbidden
    - expression: "variables.controller || (size(object.metadata.?ownerReferences.orValue([])) == 0 && size(object.metadata.?finalizers.orValue([])) == 0)"
      message: "holdpoint/A2: A change cannot have ownerReferences or finalizers. Remove them."
      reason: Forbidden
    - expression: variables.controller || !variables.reserved
      message: "holdpoint/A2: Annotations and labels that start with holdpoint.dev/ are reserved. Use another prefix."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-a2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "a change in somebody else's name, or one that plants metadata for later"
spec:
  policyName: holdpoint-a2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-f5.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
  name: holdpoint-f5.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "the controller acting as attestor and back, and anybody else writing a status"
spec:
  policyName: holdpoint-f5.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-l2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
      expression: "(request.userInfo.username in ['${installer}']) && variables.holder == 'recovery' && oldObject.?status.?recovery.hasValue() && object.?status.?unmerged == oldObject.?status.?unmerged && ((!oldObject.?status.?current.hasValue() && object.?status.?current.hasValue() && object.status.current.lineage == oldObject.status.recovery.lineage && object.status.current.serial == oldObject.status.recovery.serial && object.status.current.digest == oldObject.status.recovery.digest && object.status.current.secrets.all(s, s.startsWith('recovered-'))) || (object.?status.?lineage == oldObject.?status.?lineage && object.?status.?current == oldObject.?status.?current && object.?status.?established == oldObject.?status.?established && !(oldObject.?status.?current.hasValue() && object.?status.?lock.hasValue())))"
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
  name: holdpoint-l2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "anyone else, and another stack's run, writing lock or state"
spec:
  policyName: holdpoint-l2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-l3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "confirming a forced unlock in somebody else's name, or for whoever holds the lock next"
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
          - stackstates
        scope: '*'
  variables:
    - name: said
      expression: "object.metadata.?annotations['holdpoint.dev/unlock-confirmed-by'].orValue('')"
  validations:
    - expression: "variables.said == '' || (oldObject != null && variables.said == oldObject.metadata.?annotations['holdpoint.dev/unlock-confirmed-by'].orValue('')) || (oldObject != null && (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass')) && oldObject.?status.?lock.hasValue() && variables.said == string(oldObject.?status.?fence.orValue(0)) + ':' + request.userInfo.username)"
      message: "holdpoint/L3: Only a member of the group holdpoint-breakglass may set holdpoint.dev/unlock-confirmed-by, and only while the stack is locked. Set it to <status.fence>:<your own user name>."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-l3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "confirming a forced unlock in somebody else's name, or for whoever holds the lock next"
spec:
  policyName: holdpoint-l3.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-p1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "forged, old and blanket grants"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-approvals
            - holdpoint-none
    objectSelector: {}
    resourceRules:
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
  variables:
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: gone
      expression: request.operation == 'DELETE'
    - name: binding
      expression: request.resource.resource == 'rolebindings'
    - name: rules
      expression: "variables.gone || variables.binding || dyn(object.rules) == null ? dyn([]) : dyn(object.rules)"
    - name: grant
      expression: |-
        variables.binding
          ? object.roleRef.kind == 'Role' && object.roleRef.name == object.metadata.name
            && size(object.?subjects.orValue([])) == 1
            && object.subjects[0].kind == 'ServiceAccount'
            && object.subjects[0].name == 'approved-plans'
            && object.subjects[0].?namespace.orValue('') == 'holdpoint-approvals'
          : size(variables.rules) == 1
            && variables.rules[0].?apiGroups.orValue([]) == ['holdpoint.dev']
            && variables.rules[0].?resources.orValue([]) == ['approvedplans']
            && variables.rules[0].?verbs.orValue([]) == ['apply']
            && variables.rules[0].?resourceNames.orValue([]) == [object.metadata.name]
    - name: installation
      expression: |-
        (request.userInfo.username in ['${installer}']) && !variables.gone && object.metadata.name.startsWith('holdpoint-') && (variables.binding
          ? object.roleRef.kind == 'Role'
            && object.?subjects.orValue([]).all(s, s.kind == 'ServiceAccount'
                && s.?namespace.orValue('') == 'holdpoint-system' && s.name == 'attestor')
          : variables.rules.all(r,
                r.?apiGroups.orValue([]) == ['rbac.authorization.k8s.io']))
  validations:
    - expression: "variables.attestor || variables.installation || (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
      message: "holdpoint/P1: Only the attestor may change Roles and RoleBindings in this namespace, because they permit applies. To get a plan applied, have people approve its change."
      reason: Forbidden
    - expression: "!variables.attestor || (request.namespace == 'holdpoint-approvals' && (variables.gone ? !oldObject.metadata.name.startsWith('holdpoint-') : request.operation == 'CREATE' && variables.grant && !object.metadata.name.startsWith('holdpoint-')))"
      message: "holdpoint/P1: The attestor may only create or delete a grant: one Role and one RoleBinding with the same name, for one plan. To get a new grant, have people approve the change."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-p1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "forged, old and blanket grants"
spec:
  policyName: holdpoint-p1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "borrowing a run's identity by a Job of one's own, or by another one's"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - batch
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
          - DELETE
        resources:
          - jobs
        scope: '*'
      - apiGroups:
          - batch
        apiVersions:
          - '*'
        operations:
          - UPDATE
        resources:
          - jobs/status
        scope: '*'
  variables:
    - name: controller
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:controller' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: starts
      expression: request.operation == 'CREATE'
    - name: kind
      expression: "request.namespace.replace('holdpoint-runs-', '')"
    - name: pod
      expression: "variables.starts ? dyn(object.spec.template) : dyn({'spec': {'containers': []}})"
    - name: containers
      expression: "variables.pod.spec.?initContainers.orValue([]) + variables.pod.spec.containers"
    - name: volumes
      expression: "variables.pod.spec.?volumes.orValue([])"
    - name: notes
      expression: "variables.pod.?metadata.?annotations.orValue({})"
    - name: placement
      expression: "['${runPlacement}'].filter(p, p != '')"
    - name: selector
      expression: "variables.pod.spec.?nodeSelector.orValue({})"
    - name: required
      expression: "variables.pod.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])"
    - name: preferred
      expression: "variables.pod.spec.?affinity.?nodeAffinity.?preferredDuringSchedulingIgnoredDuringExecution.orValue([])"
    - name: placed
      expression: |-
        variables.selector.map(k, 'node:' + string(k) + '=' + string(variables.selector[k]))
          + variables.required.map(t, 'require:' + t.?matchExpressions.orValue([])
            .filter(e, e.key != 'cloud.google.com/extended-duration-pods' || e.operator != 'In' || variables.kind != 'apply' || !('autopilot' in variables.placement))
            .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+')).filter(p, p != 'require:')
          + variables.preferred.map(t, 'prefer:' + string(t.weight) + ':' + t.preference.?matchExpressions.orValue([])
            .filter(e, e.key != 'cloud.google.com/extended-duration-pods' || e.operator != 'In' || variables.kind != 'apply' || !('autopilot' in variables.placement))
            .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+'))
  validations:
    - expression: '!variables.starts || variables.controller || (variables.attestor && variables.kind == ''render'')'
      message: "holdpoint/R1: Only the operator may create Jobs in this namespace, and the attestor those that render a plan. Propose a change to start a run, or use another namespace for your own Job."
      reason: Forbidden
    - expression: "request.operation != 'UPDATE' || (object.spec == oldObject.spec && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && object.metadata.?labels.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || oldObject.metadata.?labels.orValue({})[?k] == object.metadata.?labels.orValue({})[?k]) && oldObject.metadata.?labels.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || k in object.metadata.?labels.orValue({})) && object.metadata.?annotations.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || oldObject.metadata.?annotations.orValue({})[?k] == object.metadata.?annotations.orValue({})[?k]) && oldObject.metadata.?annotations.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || k in object.metadata.?annotations.orValue({})) && (object.metadata.?finalizers == oldObject.metadata.?finalizers || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller', 'system:serviceaccount:kube-system:generic-garbage-collector'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))))"
      message: "holdpoint/R1: A run's Job cannot be changed. To end the run, withdraw its change with `holdpoint cancel`, or see `holdpoint stop --help`."
      reason: Forbidden
    - expression: "request.operation != 'UPDATE' || object.?status == oldObject.?status || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/R1: Only the Job controller may update the status of a run's Job. Wait for the run to finish."
      reason: Forbidden
    - expression: request.operation != 'DELETE' || variables.kind != 'apply' || variables.controller
      message: "holdpoint/R1: Only the operator may delete an apply's Job, which it does once the ledger has the outcome. To end the apply, see `holdpoint stop --help`."
      reason: Forbidden
    - expression: |-
        !variables.starts || (object.spec.?backoffLimit.orValue(6) == 0
          && object.spec.?completions.orValue(1) == 1
          && object.spec.?parallelism.orValue(1) == 1
          && object.spec.?podReplacementPolicy.orValue('') == 'Failed'
          && (variables.kind != 'apply' || !has(object.spec.activeDeadlineSeconds)))
      message: "holdpoint/R1: A run's Job must have one pod and no retries, and an apply must have no deadline. Exclude Holdpoint's namespaces from any webhook that changes Jobs."
      reason: Forbidden
    - expression: |-
        variables.notes.all(k, variables.notes[k].matches({'holdpoint.dev/desk': '^https://([0-9.]+|[[][0-9a-f:.]+[]]):[0-9]{1,5}$',
         'holdpoint.dev/desk-pin': '^[0-9a-f]{64}$',
         'holdpoint.dev/plan-digest': '^[0-9a-f]{64}$',
         'holdpoint.dev/tools': '^sha256:[0-9a-f]{64}$',
         'holdpoint.dev/order': '^[1-9][0-9]{0,17}$',
         'holdpoint.dev/change': '^[a-z0-9.-]+/[a-z0-9.-]+$'}[?k].orValue('.*')))
      message: "holdpoint/R1: A run's holdpoint.dev/ annotations must be well formed, with an IP address as the endpoint. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !(c.name in ['companion', 'render', 'engine-run']) || (c.image in ['${image}']&& !has(c.command) && c.?args.orValue([])
        == ['run', string(variables.kind), '--as', string(c.name == 'engine-run' ? 'wrapper' : c.name)]))
      message: "holdpoint/R1: The containers companion, render and engine-run must use the installed image, by digest, with its standard arguments. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']|| (c.name == 'tools' && !has(c.args)
         && c.image.endsWith('@' + variables.notes[?'holdpoint.dev/tools'].orValue('-'))
         && c.?command.orValue([]) == ['/bin/cp', '-R', '/tools/.', '/tools-volume/'])
        || ((c.name == 'engine' || c.name.startsWith('provider-'))
         && c.image.matches('@sha256:[0-9a-f]{64}$') && !has(c.args)
         && c.?command.orValue([]) in [
           ['/bin/cp', '/engine/tofu', '/etc/hostname', '/engine-volume/'],
           ['/bin/cp', '/engine/terraform', '/etc/hostname', '/engine-volume/'],
           ['/bin/cp', '-R', '/providers/.', '/providers-volume/']]))
      message: "holdpoint/R1: A run cannot have extra containers, other than engine, tools and provider-*, which only copy files from an image pinned by digest. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !has(c.envFrom) && !has(c.lifecycle) && !has(c.workingDir)
          && !has(c.livenessProbe) && !has(c.readinessProbe) && !has(c.startupProbe))
      message: "holdpoint/R1: A run's containers cannot have probes, lifecycle hooks, envFrom or workingDir. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.?env.orValue([]).all(e, (c.name in ['companion', 'render', 'engine-run'] && ((e.name in {'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
         'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
         'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
         'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
         'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
         'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
           '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
         'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
         'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
         'AZURE_AUTHORITY_HOST':
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'} && !has(e.valueFrom) && e.?value.orValue('').matches({'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
         'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
         'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
         'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
         'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
         'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
           '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
         'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
         'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
         'AZURE_AUTHORITY_HOST':
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'}[e.name])) || (!has(e.valueFrom) && (e.name == 'HOLDPOINT_EXTRA_CAS' || e.name + '=' + e.?value.orValue('') in ['${outbound}'])))) || (c.name == 'companion' && (e.name == 'HOLDPOINT_ROSTER_PIN' ? e.?value.orValue('') == '${rosterPin}' : e.name == 'HOLDPOINT_STATES_KEY' ? !has(e.valueFrom) && e.?value.orValue('') == '${statesKey}' : e.?valueFrom.?fieldRef.?fieldPath.orValue('') == {'HOLDPOINT_DESK': "metadata.annotations['holdpoint.dev/desk']",
         'HOLDPOINT_DESK_PIN': "metadata.annotations['holdpoint.dev/desk-pin']",
         'HOLDPOINT_POD_UID': 'metadata.uid',
         'HOLDPOINT_POD_NAME': 'metadata.name',
         'HOLDPOINT_POD_NAMESPACE': 'metadata.namespace',
         'HOLDPOINT_CHANGE': "metadata.annotations['holdpoint.dev/change']",
         'HOLDPOINT_CHANGE_UID': "metadata.labels['holdpoint.dev/change-uid']",
         'HOLDPOINT_ROUND': "metadata.labels['holdpoint.dev/round']",
         'HOLDPOINT_STACK': "metadata.labels['holdpoint.dev/stack']",
         'HOLDPOINT_TOOLS': "metadata.annotations['holdpoint.dev/tools']",
         'HOLDPOINT_ORDER': "metadata.annotations['holdpoint.dev/order']",
         'HOLDPOINT_PLAN_DIGEST': "metadata.annotations['holdpoint.dev/plan-digest']"}[?e.name].orValue('-')))))
      message: "holdpoint/R1: A run's containers cannot have extra environment variables, or values other than the installed ones. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.volumes.all(v, has(v.projected) ? v.projected.?sources.orValue([]) != null && v.projected.sources.all(s, v.name == 'api-token' ? variables.kind == 'apply' && (has(s.serviceAccountToken) ? s.serviceAccountToken.?audience.orValue('') == ''
          : has(s.configMap) ? size(s.configMap.?items.orValue([])) > 0 && s.configMap.items.all(i,
            [s.configMap.?name.orValue(''), i.path]
            in [['kube-root-ca.crt', 'ca.crt'], ['openshift-service-ca.crt', 'service-ca.crt']])
          : has(s.downwardAPI) && s.downwardAPI.?items.orValue([]).all(i,
            i.?fieldRef.?fieldPath.orValue('') == 'metadata.namespace')) : v.name == 'handover-token' ? s.?serviceAccountToken.?audience.orValue('') == 'holdpoint-handover' : s.?serviceAccountToken.?audience.orValue('').matches('^(sts[.]amazonaws[.]com([.]cn)?|pods[.]eks[.]amazonaws[.]com|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]+)$')) : has(v.emptyDir) && v.name in {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'})
      message: "holdpoint/R1: A run can have only Holdpoint's emptyDir volumes and projected tokens, and cannot mount a Secret. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !(c.name in ['companion', 'render', 'engine-run']) || c.?volumeMounts.orValue([]).all(m, !has(m.subPath) && !has(m.subPathExpr) && ({'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}[?m.name].orValue('') == m.mountPath || (!(m.name in {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}) && (m.mountPath.startsWith('/var/run/secrets/') && !m.mountPath.contains('..'))))))
      message: "holdpoint/R1: A run's volumes must be mounted at their standard paths, without subPath. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name == 'companion' || c.?volumeMounts.orValue([]).all(m,
          !(m.name in ['handover-token', 'api-token', 'git-objects', 'companion'])
            && (!(m.name.startsWith('own-') || m.name.startsWith('tmp-'))
              || m.name.endsWith('-' + c.name))))
      message: "holdpoint/R1: Only a run's sidecar may mount the Kubernetes tokens and the Git objects, and no container may mount another's private volume. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']
          || c.?volumeMounts.orValue([]).all(m,
            [m.name, m.mountPath] in (c.name == 'tools' ? [['tools', '/tools-volume']]
               : [['engine', '/engine-volume'], ['providers', '/providers-volume']])))
      message: "holdpoint/R1: A container that copies an engine, tools or providers may mount only the volume that it fills. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || (
          variables.pod.spec.?automountServiceAccountToken.orValue(true) == false
          && variables.pod.spec.?restartPolicy.orValue('') == 'Never'
          && !variables.pod.spec.?shareProcessNamespace.orValue(false)
          && !variables.pod.spec.?hostNetwork.orValue(false)
          && !variables.pod.spec.?hostPID.orValue(false)
          && !variables.pod.spec.?hostIPC.orValue(false)
          && variables.containers.all(c, c.?ports.orValue([]).all(p, !has(p.hostPort)))
          && !has(variables.pod.spec.nodeName) && !has(variables.pod.spec.hostAliases)
          && !has(variables.pod.spec.dnsConfig)
          && (variables.kind != 'apply' || (!has(variables.pod.spec.activeDeadlineSeconds)
            && variables.pod.spec.?terminationGracePeriodSeconds.orValue(0) >= 120)))
      message: "holdpoint/R1: A run's pod cannot automount a token, restart, share processes, use host namespaces or ports, or set nodeName, hostAliases or dnsConfig, and an apply needs a grace period of at least 120 seconds and no deadline. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || variables.kind == 'apply'
          || variables.pod.spec.?serviceAccountName.orValue('') == (variables.kind == 'render' ? 'render'
            : variables.pod.?metadata.?labels[?'holdpoint.dev/stack'].orValue('-'))
      message: "holdpoint/R1: A render run must use the service account render, and a plan run that of its stack. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || (
          !variables.pod.spec.?affinity.?podAffinity.hasValue() && !variables.pod.spec.?affinity.?podAntiAffinity.hasValue()
          && (variables.required + variables.preferred.map(t, t.preference)).all(t, !has(t.matchFields)
            && t.?matchExpressions.orValue([]).all(e, e.?values.orValue([]).all(v, v.matches('^[A-Za-z0-9._-]*$'))))
          && !has(variables.pod.spec.topologySpreadConstraints) && !has(variables.pod.spec.resourceClaims)
          && (variables.containers + [variables.pod.spec]).all(c,
            c.?resources.?requests.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage'])
            && c.?resources.?limits.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage']))
          && size(variables.placed) == size(variables.placement.filter(p, p != 'autopilot'))
          && variables.placed.all(p, p in variables.placement)
          && variables.placement.all(p, p == 'autopilot' || p in variables.placed))
      message: "holdpoint/R1: A run must have exactly the installed node selector and node affinity, and no spread constraint, claim or extended resource, because its node gets its tokens. Set the chart values runs.nodeSelector and runs.affinity, or autopilot on GKE Autopilot; see docs/install/cluster-settings.md."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "borrowing a run's identity by a Job of one's own, or by another one's"
spec:
  policyName: holdpoint-r1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "borrowing a run's identity by a pod of one's own, or by changing one's image"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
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
          - pods
          - pods/status
        scope: '*'
  variables:
    - name: starts
      expression: request.operation == 'CREATE'
    - name: kind
      expression: "request.namespace.replace('holdpoint-runs-', '')"
    - name: pod
      expression: "variables.starts ? dyn(object) : dyn({'spec': {'containers': []}})"
    - name: containers
      expression: "variables.pod.spec.?initContainers.orValue([]) + variables.pod.spec.containers"
    - name: volumes
      expression: "variables.pod.spec.?volumes.orValue([])"
    - name: notes
      expression: "variables.pod.?metadata.?annotations.orValue({})"
    - name: placement
      expression: "['${runPlacement}'].filter(p, p != '')"
    - name: selector
      expression: "variables.pod.spec.?nodeSelector.orValue({})"
    - name: required
      expression: "variables.pod.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])"
    - name: preferred
      expression: "variables.pod.spec.?affinity.?nodeAffinity.?preferredDuringSchedulingIgnoredDuringExecution.orValue([])"
    - name: placed
      expression: |-
        variables.selector.map(k, 'node:' + string(k) + '=' + string(variables.selector[k]))
          + variables.required.map(t, 'require:' + t.?matchExpressions.orValue([])
            .filter(e, e.key != 'cloud.google.com/extended-duration-pods' || e.operator != 'In' || variables.kind != 'apply' || !('autopilot' in variables.placement))
            .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+')).filter(p, p != 'require:')
          + variables.preferred.map(t, 'prefer:' + string(t.weight) + ':' + t.preference.?matchExpressions.orValue([])
            .filter(e, e.key != 'cloud.google.com/extended-duration-pods' || e.operator != 'In' || variables.kind != 'apply' || !('autopilot' in variables.placement))
            .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+'))
  validations:
    - expression: "!variables.starts || ((request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && object.metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && object.metadata.?ownerReferences.orValue([]).all(o, o.kind == 'Job'))"
      message: "holdpoint/R2: Only the Job controller may create pods in this namespace, for Holdpoint's Jobs. Propose a change to start a run, or use another namespace for your own pod."
      reason: Forbidden
    - expression: "variables.starts || (object.spec == oldObject.spec && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && object.metadata.?labels.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || oldObject.metadata.?labels.orValue({})[?k] == object.metadata.?labels.orValue({})[?k]) && oldObject.metadata.?labels.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || k in object.metadata.?labels.orValue({})) && object.metadata.?annotations.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || oldObject.metadata.?annotations.orValue({})[?k] == object.metadata.?annotations.orValue({})[?k]) && oldObject.metadata.?annotations.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || k in object.metadata.?annotations.orValue({})) && (object.metadata.?finalizers == oldObject.metadata.?finalizers || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller', 'system:serviceaccount:kube-system:generic-garbage-collector'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))))"
      message: "holdpoint/R2: A run's pod cannot be changed. To end the run, withdraw its change with `holdpoint cancel`, or see `holdpoint stop --help`."
      reason: Forbidden
    - expression: |-
        variables.notes.all(k, variables.notes[k].matches({'holdpoint.dev/desk': '^https://([0-9.]+|[[][0-9a-f:.]+[]]):[0-9]{1,5}$',
         'holdpoint.dev/desk-pin': '^[0-9a-f]{64}$',
         'holdpoint.dev/plan-digest': '^[0-9a-f]{64}$',
         'holdpoint.dev/tools': '^sha256:[0-9a-f]{64}$',
         'holdpoint.dev/order': '^[1-9][0-9]{0,17}$',
         'holdpoint.dev/change': '^[a-z0-9.-]+/[a-z0-9.-]+$'}[?k].orValue('.*')))
      message: "holdpoint/R2: A run's holdpoint.dev/ annotations must be well formed, with an IP address as the endpoint. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !(c.name in ['companion', 'render', 'engine-run']) || (c.image in ['${image}']&& !has(c.command) && c.?args.orValue([])
        == ['run', string(variables.kind), '--as', string(c.name == 'engine-run' ? 'wrapper' : c.name)]))
      message: "holdpoint/R2: The containers companion, render and engine-run must use the installed image, by digest, with its standard arguments. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']|| (c.name == 'tools' && !has(c.args)
         && c.image.endsWith('@' + variables.notes[?'holdpoint.dev/tools'].orValue('-'))
         && c.?command.orValue([]) == ['/bin/cp', '-R', '/tools/.', '/tools-volume/'])
        || ((c.name == 'engine' || c.name.startsWith('provider-'))
         && c.image.matches('@sha256:[0-9a-f]{64}$') && !has(c.args)
         && c.?command.orValue([]) in [
           ['/bin/cp', '/engine/tofu', '/etc/hostname', '/engine-volume/'],
           ['/bin/cp', '/engine/terraform', '/etc/hostname', '/engine-volume/'],
           ['/bin/cp', '-R', '/providers/.', '/providers-volume/']]))
      message: "holdpoint/R2: A run cannot have extra containers, other than engine, tools and provider-*, which only copy files from an image pinned by digest. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !has(c.envFrom) && !has(c.lifecycle) && !has(c.workingDir)
          && !has(c.livenessProbe) && !has(c.readinessProbe) && !has(c.startupProbe))
      message: "holdpoint/R2: A run's containers cannot have probes, lifecycle hooks, envFrom or workingDir. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.?env.orValue([]).all(e, (c.name in ['companion', 'render', 'engine-run'] && ((e.name in {'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
         'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
         'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
         'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
         'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
         'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
           '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
         'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
         'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
         'AZURE_AUTHORITY_HOST':
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'} && !has(e.valueFrom) && e.?value.orValue('').matches({'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
         'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
         'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
         'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
         'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
         'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
           '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
         'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
         'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
         'AZURE_AUTHORITY_HOST':
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'}[e.name])) || (!has(e.valueFrom) && (e.name == 'HOLDPOINT_EXTRA_CAS' || e.name + '=' + e.?value.orValue('') in ['${outbound}'])))) || (c.name == 'companion' && (e.name == 'HOLDPOINT_ROSTER_PIN' ? e.?value.orValue('') == '${rosterPin}' : e.name == 'HOLDPOINT_STATES_KEY' ? !has(e.valueFrom) && e.?value.orValue('') == '${statesKey}' : e.?valueFrom.?fieldRef.?fieldPath.orValue('') == {'HOLDPOINT_DESK': "metadata.annotations['holdpoint.dev/desk']",
         'HOLDPOINT_DESK_PIN': "metadata.annotations['holdpoint.dev/desk-pin']",
         'HOLDPOINT_POD_UID': 'metadata.uid',
         'HOLDPOINT_POD_NAME': 'metadata.name',
         'HOLDPOINT_POD_NAMESPACE': 'metadata.namespace',
         'HOLDPOINT_CHANGE': "metadata.annotations['holdpoint.dev/change']",
         'HOLDPOINT_CHANGE_UID': "metadata.labels['holdpoint.dev/change-uid']",
         'HOLDPOINT_ROUND': "metadata.labels['holdpoint.dev/round']",
         'HOLDPOINT_STACK': "metadata.labels['holdpoint.dev/stack']",
         'HOLDPOINT_TOOLS': "metadata.annotations['holdpoint.dev/tools']",
         'HOLDPOINT_ORDER': "metadata.annotations['holdpoint.dev/order']",
         'HOLDPOINT_PLAN_DIGEST': "metadata.annotations['holdpoint.dev/plan-digest']"}[?e.name].orValue('-')))))
      message: "holdpoint/R2: A run's containers cannot have extra environment variables, or values other than the installed ones. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.volumes.all(v, has(v.projected) ? v.projected.?sources.orValue([]) != null && v.projected.sources.all(s, v.name == 'api-token' ? variables.kind == 'apply' && (has(s.serviceAccountToken) ? s.serviceAccountToken.?audience.orValue('') == ''
          : has(s.configMap) ? size(s.configMap.?items.orValue([])) > 0 && s.configMap.items.all(i,
            [s.configMap.?name.orValue(''), i.path]
            in [['kube-root-ca.crt', 'ca.crt'], ['openshift-service-ca.crt', 'service-ca.crt']])
          : has(s.downwardAPI) && s.downwardAPI.?items.orValue([]).all(i,
            i.?fieldRef.?fieldPath.orValue('') == 'metadata.namespace')) : v.name == 'handover-token' ? s.?serviceAccountToken.?audience.orValue('') == 'holdpoint-handover' : s.?serviceAccountToken.?audience.orValue('').matches('^(sts[.]amazonaws[.]com([.]cn)?|pods[.]eks[.]amazonaws[.]com|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]+)$')) : has(v.emptyDir) && v.name in {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'})
      message: "holdpoint/R2: A run can have only Holdpoint's emptyDir volumes and projected tokens, and cannot mount a Secret. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !(c.name in ['companion', 'render', 'engine-run']) || c.?volumeMounts.orValue([]).all(m, !has(m.subPath) && !has(m.subPathExpr) && ({'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}[?m.name].orValue('') == m.mountPath || (!(m.name in {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}) && (m.mountPath.startsWith('/var/run/secrets/') && !m.mountPath.contains('..'))))))
      message: "holdpoint/R2: A run's volumes must be mounted at their standard paths, without subPath. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name == 'companion' || c.?volumeMounts.orValue([]).all(m,
          !(m.name in ['handover-token', 'api-token', 'git-objects', 'companion'])
            && (!(m.name.startsWith('own-') || m.name.startsWith('tmp-'))
              || m.name.endsWith('-' + c.name))))
      message: "holdpoint/R2: Only a run's sidecar may mount the Kubernetes tokens and the Git objects, and no container may mount another's private volume. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']
          || c.?volumeMounts.orValue([]).all(m,
            [m.name, m.mountPath] in (c.name == 'tools' ? [['tools', '/tools-volume']]
               : [['engine', '/engine-volume'], ['providers', '/providers-volume']])))
      message: "holdpoint/R2: A container that copies an engine, tools or providers may mount only the volume that it fills. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || (
          variables.pod.spec.?automountServiceAccountToken.orValue(true) == false
          && variables.pod.spec.?restartPolicy.orValue('') == 'Never'
          && !variables.pod.spec.?shareProcessNamespace.orValue(false)
          && !variables.pod.spec.?hostNetwork.orValue(false)
          && !variables.pod.spec.?hostPID.orValue(false)
          && !variables.pod.spec.?hostIPC.orValue(false)
          && variables.containers.all(c, c.?ports.orValue([]).all(p, !has(p.hostPort)))
          && !has(variables.pod.spec.nodeName) && !has(variables.pod.spec.hostAliases)
          && !has(variables.pod.spec.dnsConfig)
          && (variables.kind != 'apply' || (!has(variables.pod.spec.activeDeadlineSeconds)
            && variables.pod.spec.?terminationGracePeriodSeconds.orValue(0) >= 120)))
      message: "holdpoint/R2: A run's pod cannot automount a token, restart, share processes, use host namespaces or ports, or set nodeName, hostAliases or dnsConfig, and an apply needs a grace period of at least 120 seconds and no deadline. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || variables.kind == 'apply'
          || variables.pod.spec.?serviceAccountName.orValue('') == (variables.kind == 'render' ? 'render'
            : variables.pod.?metadata.?labels[?'holdpoint.dev/stack'].orValue('-'))
      message: "holdpoint/R2: A render run must use the service account render, and a plan run that of its stack. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || (
          !variables.pod.spec.?affinity.?podAffinity.hasValue() && !variables.pod.spec.?affinity.?podAntiAffinity.hasValue()
          && (variables.required + variables.preferred.map(t, t.preference)).all(t, !has(t.matchFields)
            && t.?matchExpressions.orValue([]).all(e, e.?values.orValue([]).all(v, v.matches('^[A-Za-z0-9._-]*$'))))
          && !has(variables.pod.spec.topologySpreadConstraints) && !has(variables.pod.spec.resourceClaims)
          && (variables.containers + [variables.pod.spec]).all(c,
            c.?resources.?requests.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage'])
            && c.?resources.?limits.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage']))
          && size(variables.placed) == size(variables.placement.filter(p, p != 'autopilot'))
          && variables.placed.all(p, p in variables.placement)
          && variables.placement.all(p, p == 'autopilot' || p in variables.placed))
      message: "holdpoint/R2: A run must have exactly the installed node selector and node affinity, and no spread constraint, claim or extended resource, because its node gets its tokens. Set the chart values runs.nodeSelector and runs.affinity, or autopilot on GKE Autopilot; see docs/install/cluster-settings.md."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "borrowing a run's identity by a pod of one's own, or by changing one's image"
spec:
  policyName: holdpoint-r2.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r2b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "killing an apply at work, and saying of one that works that it has ended"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-runs-apply
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - DELETE
        resources:
          - pods
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
        resources:
          - pods/eviction
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - UPDATE
        resources:
          - pods/status
        scope: '*'
  variables:
    - name: attestor
      expression: "(request.userInfo.username == 'system:serviceaccount:holdpoint-system:attestor' && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')) && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())"
    - name: kubernetes
      expression: "(request.userInfo.username.startsWith('system:node:') && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes')) || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller', 'system:serviceaccount:kube-system:pod-garbage-collector', 'system:serviceaccount:kube-system:generic-garbage-collector'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
    - name: was
      expression: "oldObject == null ? dyn({}) : dyn(oldObject)"
    - name: now
      expression: "object == null ? dyn({}) : dyn(object)"
    - name: hurries
      expression: "request.operation == 'DELETE' ? dyn(request).?options.?gracePeriodSeconds.hasValue() : variables.now.?deleteOptions.?gracePeriodSeconds.hasValue()"
    - name: ended
      expression: "variables.was.?status.?phase.orValue('') in ['Succeeded', 'Failed']"
  validations:
    - expression: request.operation == 'UPDATE' || !variables.hurries || variables.ended || variables.attestor || variables.kubernetes
      message: "holdpoint/R2B: An apply is running in this pod, and deleting it could leave resources that are in no state. To end the apply, comment `/holdpoint stop` on its pull request, or see `holdpoint stop --help`."
      reason: Forbidden
    - expression: request.operation != 'UPDATE' || variables.kubernetes || (variables.now.?status.?phase == variables.was.?status.?phase && variables.now.?status.?containerStatuses == variables.was.?status.?containerStatuses && variables.now.?status.?initContainerStatuses == variables.was.?status.?initContainerStatuses)
      message: "holdpoint/R2B: Only the node and Kubernetes controllers may update the status of an apply's pod. If the pod is stuck, check its node."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r2b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "killing an apply at work, and saying of one that works that it has ended"
spec:
  policyName: holdpoint-r2b.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: starting an unapproved plan
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-runs-apply
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - batch
        apiVersions:
          - '*'
        operations:
          - CREATE
        resources:
          - jobs
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
        resources:
          - pods
        scope: '*'
  variables:
    - name: run
      expression: dyn(object)
    - name: about
      expression: "variables.run.metadata.?labels.orValue({})"
    - name: plan
      expression: "variables.run.metadata.?annotations[?'holdpoint.dev/plan-digest'].orValue('')"
    - name: grant
      expression: |-
        variables.plan.matches('^[0-9a-f]{64}$')
          ? variables.about[?'holdpoint.dev/change-uid'].orValue('') + '-r'
            + variables.about[?'holdpoint.dev/round'].orValue('') + '-'
            + variables.plan.substring(0, 32) + '-'
            + variables.about[?'holdpoint.dev/stack'].orValue('')
          : 'none'
    - name: account
      expression: |-
        request.resource.resource == 'pods'
          ? variables.run.spec.?serviceAccountName.orValue('')
          : variables.run.spec.template.spec.?serviceAccountName.orValue('')
  validations:
    - expression: "authorizer.serviceAccount('holdpoint-approvals', 'approved-plans').group('holdpoint.dev').resource('approvedplans').namespace('holdpoint-approvals').name(variables.grant).check('apply').allowed()"
      message: "holdpoint/R3: This apply cannot start, because the attestor has not granted this plan for this change, round and stack. Have people approve the change."
      reason: Forbidden
    - expression: "!authorizer.serviceAccount('holdpoint-approvals', 'approved-plans').group('holdpoint.dev').resource('approvedplans').namespace('holdpoint-none').name(variables.grant).check('apply').allowed()"
      message: "holdpoint/R3: No apply can start, because RBAC gives the service account approved-plans access to every plan. Find and delete the ClusterRoleBinding that includes it."
      reason: Forbidden
    - expression: "variables.account == variables.about[?'holdpoint.dev/stack'].orValue('none')"
      message: "holdpoint/R3: An apply run must use the service account of its own stack. Propose a change, and the operator starts its runs."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: starting an unapproved plan
spec:
  policyName: holdpoint-r3.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: borrowing the identity of attestor or controller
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
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - apps
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - deployments
          - deployments/scale
          - replicasets
          - replicasets/scale
          - statefulsets
          - daemonsets
        scope: '*'
      - apiGroups:
          - batch
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - jobs
          - cronjobs
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - pods
          - replicationcontrollers
        scope: '*'
      - apiGroups:
          - apps
        apiVersions:
          - '*'
        operations:
          - DELETE
        resources:
          - deployments
        scope: '*'
  variables:
    - name: now
      expression: "object == null ? dyn({'metadata': {}}) : dyn(object)"
    - name: was
      expression: "oldObject == null ? dyn({}) : dyn(oldObject)"
    - name: kind
      expression: request.resource.resource
    - name: same
      expression: "request.operation == 'UPDATE' && variables.now.?spec == variables.was.?spec && variables.now.metadata.?ownerReferences == variables.was.?metadata.?ownerReferences && (!(variables.kind in ['pods', 'replicasets']) || variables.now.metadata.?labels == variables.was.?metadata.?labels)"
    - name: made
      expression: |-
        variables.kind == 'replicasets' ? (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:deployment-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && variables.now.metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && variables.now.metadata.?ownerReferences.orValue([]).all(o, o.kind == 'Deployment')
          : variables.kind == 'jobs' ? (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:cronjob-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && variables.now.metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && variables.now.metadata.?ownerReferences.orValue([]).all(o, o.kind == 'CronJob')
          : variables.kind == 'pods' ? ((request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:replicaset-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && variables.now.metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && variables.now.metadata.?ownerReferences.orValue([]).all(o, o.kind == 'ReplicaSet')) || ((request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && variables.now.metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && variables.now.metadata.?ownerReferences.orValue([]).all(o, o.kind == 'Job'))
          : false
    - name: spec
      expression: "variables.kind == 'pods' && !variables.same ? variables.now.spec : dyn({'containers': []})"
    - name: containers
      expression: variables.spec.containers
    - name: program
      expression: "variables.spec.?serviceAccountName.orValue('') == 'controller' ? 'operator' : variables.spec.?serviceAccountName.orValue('')"
  validations:
    - expression: "!(variables.kind in ['deployments', 'cronjobs']) || variables.same || (request.userInfo.username in ['${installer}'])"
      message: "holdpoint/R4: Only the installer may create, change, scale or restart workloads in holdpoint-system. Ask the installer to make this change."
      reason: Forbidden
    - expression: request.operation != 'DELETE'
      message: "holdpoint/R4: Deployments in holdpoint-system cannot be deleted, even by the installer. The installer can stop one with `kubectl scale --replicas=0`. To remove Holdpoint, see docs/install/uninstall.md."
      reason: Forbidden
    - expression: "variables.kind in ['deployments', 'cronjobs'] || variables.same || variables.made"
      message: "holdpoint/R4: Only Kubernetes may create or change pods and their controllers in holdpoint-system, because a pod there could act as the attestor. Run your workload in another namespace."
      reason: Forbidden
    - expression: |-
        !has(variables.spec.initContainers) && variables.containers.all(c, c.image in ['${image}']       && c.?args.orValue([]) == [c.name == 'provider-cache' ? 'provider-cache' : string(variables.program)]
        && !has(c.command) && !has(c.workingDir) && !has(c.lifecycle)
        && !c.?livenessProbe.?exec.hasValue() && !c.?readinessProbe.?exec.hasValue()
        && !c.?startupProbe.?exec.hasValue())
      message: "holdpoint/R4: Pods in holdpoint-system must run the installed image, by digest, with their service account's program and no init containers, hooks or exec probes. Exclude holdpoint-system from any webhook that changes pods, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !has(c.envFrom) && c.?env.orValue([]).all(e, e.name in ['POD_IP', 'POD_NAME'] || (e.name in {'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
         'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
         'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
         'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
         'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
         'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
           '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
         'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
         'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
         'AZURE_AUTHORITY_HOST':
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'} && !has(e.valueFrom) && e.?value.orValue('').matches({'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
         'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
         'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
         'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
         'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
         'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
           '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
         'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
         'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
         'AZURE_AUTHORITY_HOST':
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'}[e.name])) || (!has(e.valueFrom) && (e.name == 'HOLDPOINT_EXTRA_CAS' || e.name + '=' + e.?value.orValue('') in ['${outbound}'])) || (!has(e.valueFrom) && (e.name in ['HOLDPOINT_IMAGE_PULL_POLICY', 'HOLDPOINT_STANDBY_STACKS', 'HOLDPOINT_CUSTODY_MEGABYTES', 'HOLDPOINT_CONCURRENT_PLANS', 'HOLDPOINT_FINISHED_CHANGE_DAYS', 'HOLDPOINT_POLL_SECONDS', 'HOLDPOINT_POLL_IDLE_SECONDS', 'HOLDPOINT_POLL_WEBHOOK_SECONDS', 'HOLDPOINT_LOG_LEVEL', 'HOLDPOINT_LOG_FORMAT', 'HOLDPOINT_RUN_PODS', 'MALLOC_ARENA_MAX'] || (e.name == 'HOLDPOINT_IMAGE' && e.?value.orValue('') == c.image) || (e.name == 'HOLDPOINT_KEYS' && e.?value.orValue('') == '${keys}') || (e.name == 'HOLDPOINT_STATES_KEY' && e.?value.orValue('') == '${statesKey}') || (e.name == 'HOLDPOINT_ROSTER_PIN' && e.?value.orValue('') == '${rosterPin}') || (e.name == 'JDK_JAVA_OPTIONS' && e.?value.orValue('-').matches('^(-XX:TieredStopAtLevel=1|-Xm[nxs][0-9]+[mg]| )*$'))))))
      message: "holdpoint/R4: Pods in holdpoint-system cannot have extra environment variables, or values other than the installed ones. Exclude holdpoint-system from any webhook that changes pods, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.spec.?volumes.orValue([]).all(v, v.name in ['tmp', 'provider-cache', 'no-token'] ? has(v.emptyDir)
          : v.name in ['git', 'signing']
            ? v.?secret.?secretName.orValue('') in ['operator-' + v.name, 'attestor-' + v.name]
          : has(v.projected) && v.projected.?sources.orValue([]) != null && v.projected.sources.all(s, v.name.startsWith('kube-api-access-')
            ? (has(s.serviceAccountToken) ? s.serviceAccountToken.?audience.orValue('') == ''
          : has(s.configMap) ? size(s.configMap.?items.orValue([])) > 0 && s.configMap.items.all(i,
            [s.configMap.?name.orValue(''), i.path]
            in [['kube-root-ca.crt', 'ca.crt'], ['openshift-service-ca.crt', 'service-ca.crt']])
          : has(s.downwardAPI) && s.downwardAPI.?items.orValue([]).all(i,
            i.?fieldRef.?fieldPath.orValue('') == 'metadata.namespace')) : s.?serviceAccountToken.?audience.orValue('').matches('^(sts[.]amazonaws[.]com([.]cn)?|pods[.]eks[.]amazonaws[.]com|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]+)$')))
      message: "holdpoint/R4: Pods in holdpoint-system can have only Holdpoint's emptyDir volumes, their own Secrets, and tokens for the API server and the cloud. Exclude holdpoint-system from any webhook that changes pods, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name == 'provider-cache' || c.?volumeMounts.orValue([]).all(m, !has(m.subPath)
          && !has(m.subPathExpr) && (m.name in ['tmp', 'git', 'signing']
            ? m.mountPath == {'tmp': '/tmp', 'git': '/etc/holdpoint/git',
              'signing': '/etc/holdpoint/signing'}[m.name]
            : m.name.startsWith('kube-api-access-') ? m.mountPath == '/var/run/secrets/kubernetes.io/serviceaccount'
            : (m.mountPath.startsWith('/var/run/secrets/') && !m.mountPath.contains('..')))))
      message: "holdpoint/R4: Pods in holdpoint-system must mount their volumes at the standard paths, without subPath. Exclude holdpoint-system from any webhook that changes pods, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name != 'provider-cache' || c.?volumeMounts.orValue([]).all(m,
          !has(m.subPath) && !has(m.subPathExpr) && [m.name, m.mountPath] in [['provider-cache', '/tmp'],
            ['no-token', '/var/run/secrets/kubernetes.io/serviceaccount']]))
      message: "holdpoint/R4: Pods in holdpoint-system cannot mount a key or a token in the container provider-cache. Exclude holdpoint-system from any webhook that changes pods, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        !has(variables.spec.nodeName) && !has(variables.spec.hostAliases) && !has(variables.spec.dnsConfig)
          && !variables.spec.?shareProcessNamespace.orValue(false)
      message: "holdpoint/R4: Pods in holdpoint-system cannot set nodeName, hostAliases, dnsConfig or shareProcessNamespace. Exclude holdpoint-system from any webhook that changes pods, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: borrowing the identity of attestor or controller
spec:
  policyName: holdpoint-r4.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r4b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "placing a pod of ours on a node of somebody's choice, which gets its token"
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
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
        resources:
          - pods/binding
          - bindings
        scope: '*'
  validations:
    - expression: "request.userInfo.username in ['system:kube-scheduler', 'eks:fargate-scheduler'] || (request.userInfo.username in ['${scheduler}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/R4B: Only the scheduler may bind Holdpoint's pods to a node, because that node gets their tokens. If this user is a scheduler, add it to the chart value `schedulers`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r4b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "placing a pod of ours on a node of somebody's choice, which gets its token"
spec:
  policyName: holdpoint-r4b.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: minted identities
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
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
            - holdpoint-agents
            - kube-system
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
        resources:
          - serviceaccounts/token
        scope: '*'
  matchConditions:
    - name: believed
      expression: "request.namespace != 'kube-system' || (has(request.name) && request.name in ['namespace-controller', 'deployment-controller', 'replicaset-controller', 'cronjob-controller', 'job-controller', 'pod-garbage-collector', 'generic-garbage-collector', 'certificate-controller', 'resourcequota-controller', 'root-ca-cert-publisher', 'legacy-service-account-token-cleaner'])"
  variables:
    - name: ours
      expression: "request.namespace in ['holdpoint-system', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply']"
  validations:
    - expression: "!variables.ours || ((request.userInfo.username.startsWith('system:node:') && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes')) && object.spec.?boundObjectRef.?kind.orValue('') == 'Pod' && object.spec.?boundObjectRef.?uid.orValue('') != '')"
      message: "holdpoint/T1: Only a kubelet may request a token for one of Holdpoint's service accounts, bound to a pod. Use another service account."
      reason: Forbidden
    - expression: "request.namespace != 'holdpoint-agents' || (request.userInfo.username in ['${installer}'])"
      message: "holdpoint/T1: Only the installer may request an agent's token, because its holder can propose changes as that agent. Ask the installer to run `holdpoint agent kubeconfig`."
      reason: Forbidden
    - expression: "request.namespace != 'kube-system' || request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/T1: Only the controller manager may request a token for this built-in controller, which Holdpoint's admission policies trust. Use another service account. If this user is the controller manager, add it to the chart value `controllerManagers`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: minted identities
spec:
  policyName: holdpoint-t1.static.k8s.io
  validationActions:
    - Deny
    - Audit
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values:
            - kube-system
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t1-cluster.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: minted identities
spec:
  policyName: holdpoint-t1.static.k8s.io
  validationActions:
    - Deny
    - Audit
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - kube-system
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: tokens that live in a Secret for ever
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
    - name: a-token
      expression: "object.?type.orValue('') == 'kubernetes.io/service-account-token' && !(request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k])))"
  validations:
    - expression: request.namespace == 'kube-system'
      message: "holdpoint/T2: Service account token Secrets are denied in Holdpoint's namespaces, because their tokens never expire. For an agent, run `holdpoint agent kubeconfig`. Otherwise use a service account in another namespace."
      reason: Forbidden
    - expression: "request.namespace != 'kube-system' || !(object.metadata.?annotations[?'kubernetes.io/service-account.name'].orValue('') in ['namespace-controller', 'deployment-controller', 'replicaset-controller', 'cronjob-controller', 'job-controller', 'pod-garbage-collector', 'generic-garbage-collector', 'certificate-controller', 'resourcequota-controller', 'root-ca-cert-publisher', 'legacy-service-account-token-cleaner']) || ((request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:legacy-service-account-token-cleaner'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && (request.operation == 'UPDATE' && [dyn(object), dyn(oldObject)].all(o, o.all(k, k in ['metadata'] || dyn(object)[?k] == dyn(oldObject)[?k])) && [dyn(object).metadata, dyn(oldObject).metadata].all(o, o.all(k, k in ['managedFields', 'resourceVersion', 'labels'] || dyn(object).metadata[?k] == dyn(oldObject).metadata[?k]))) && [dyn(object), dyn(oldObject)].all(o, o.metadata.?labels.orValue({}).all(k, k == 'kubernetes.io/legacy-token-invalid-since' || dyn(object).metadata.?labels[?k] == dyn(oldObject).metadata.?labels[?k])))"
      message: "holdpoint/T2: A token Secret is denied for this built-in controller, which Holdpoint's admission policies trust. Use another service account."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t2.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: tokens that live in a Secret for ever
spec:
  policyName: holdpoint-t2.static.k8s.io
  validationActions:
    - Deny
    - Audit
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values:
            - kube-system
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t2-cluster.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: tokens that live in a Secret for ever
spec:
  policyName: holdpoint-t2.static.k8s.io
  validationActions:
    - Deny
    - Audit
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - kube-system
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: people and nodes made by a certificate
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - certificates.k8s.io
        apiVersions:
          - '*'
        operations:
          - CREATE
        resources:
          - certificatesigningrequests
        scope: '*'
      - apiGroups:
          - certificates.k8s.io
        apiVersions:
          - '*'
        operations:
          - UPDATE
        resources:
          - certificatesigningrequests/approval
        scope: '*'
  matchConditions:
    - name: believed
      expression: object.spec.signerName.startsWith('kubernetes.io/kube-apiserver-client') || (object.spec.signerName == 'kubernetes.io/kubelet-serving' && request.operation == 'CREATE') || (object.spec.signerName == 'beta.eks.amazonaws.com/app-serving' && request.operation == 'UPDATE')
  variables:
    - name: approval
      expression: has(request.subResource) && request.subResource == 'approval'
    - name: bootstraps
      expression: "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:bootstrappers')"
    - name: serves
      expression: object.spec.signerName == 'kubernetes.io/kubelet-serving'
    - name: of_eks
      expression: object.spec.signerName == 'beta.eks.amazonaws.com/app-serving'
    - name: agreed
      expression: "object.spec.signerName + '=' + request.userInfo.username in ['${joiner}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))"
  validations:
    - expression: "variables.approval || variables.serves || variables.agreed || (request.userInfo.username.startsWith('system:node:') && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes')) || (object.spec.signerName == 'kubernetes.io/kube-apiserver-client' && (request.userInfo.username.startsWith('system:ovn-node:') || request.userInfo.username.startsWith('system:multus:'))) || variables.bootstraps || (object.spec.signerName == 'kubernetes.io/kube-apiserver-client-kubelet' && request.userInfo.username in ['${joiner}'])"
      message: "holdpoint/T3: Only nodes may request a client certificate for the API server. Sign people in through the cluster's identity provider. If this user adds nodes, list it in the chart value `joiners`."
      reason: Forbidden
    - expression: "!variables.approval || variables.of_eks || variables.agreed || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:certificate-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (object.spec.signerName == 'kubernetes.io/kube-apiserver-client-kubelet' && request.userInfo.username in ['${joiner}'])"
      message: "holdpoint/T3: Only the certificate controller may approve a client certificate for the API server. Use another signer. If this user adds nodes, list it in the chart value `joiners`."
      reason: Forbidden
    - expression: "!variables.serves || variables.agreed || (request.userInfo.username.startsWith('system:node:') && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes'))"
      message: "holdpoint/T3: Only nodes may request a kubelet serving certificate, because its holder could pose as the API server. Use another signer."
      reason: Forbidden
    - expression: "!variables.of_eks || variables.agreed || (request.userInfo.username in ['${installer}'])"
      message: "holdpoint/T3: Only the installer may approve a certificate of this EKS signer, because its holder could pose as the API server. Ask the installer, or add SIGNER=USER to the chart value `joiners`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t3.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: people and nodes made by a certificate
spec:
  policyName: holdpoint-t3.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t3b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
    - expression: "(request.userInfo.username in ['${installer}']) || request.userInfo.username in ['${joiner}']"
      message: "holdpoint/T3B: Only the installer may write a bootstrap token, because a node that joins with it can get Holdpoint's tokens. Ask the installer, or add this user to the chart value `joiners`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t3b.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: nodes made by a bootstrap token
spec:
  policyName: holdpoint-t3b.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: people of holdpoint-breakglass made by a ConfigMap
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
          - configmaps
        scope: '*'
  matchConditions:
    - name: of-eks
      expression: object.metadata.?name.orValue('') == 'aws-auth'
  variables:
    - name: now
      expression: "dyn(object).?data.orValue({})"
    - name: was
      expression: "oldObject == null ? {} : dyn(oldObject).?data.orValue({})"
    - name: named
      expression: "variables.now.exists(k, variables.now[k].contains('holdpoint-breakglass')) || variables.was.exists(k, variables.was[k].contains('holdpoint-breakglass'))"
    - name: hidden
      expression: "variables.now.exists(k, variables.now[k].matches('[!\\\\\\\\]') || variables.now[k].replace('system:node:' + '{' + '{', '').replace(',', '\\n').split('\\n').exists(line, line.contains('{' + '{') && !line.matches('^[{[ -]*[\"\\\\x27]?username[\"\\\\x27]?: *([A-Za-z0-9@._:/+=~{}-]|[\"\\\\x27])*]?$')))"
  validations:
    - expression: "variables.now == variables.was || !(variables.named || variables.hidden) || (request.userInfo.username in ['${installer}'])"
      message: "holdpoint/T4: Only the installer may change aws-auth while it names the group holdpoint-breakglass, or has a template or an escape that could hide that name. Assign the group with EKS access entries, and remove it from aws-auth."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t4.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: people of holdpoint-breakglass made by a ConfigMap
spec:
  policyName: holdpoint-t4.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-c1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "stepping into a run, or into the attestor"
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
    objectSelector: {}
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - '*'
        resources:
          - pods/exec
          - pods/attach
          - pods/portforward
          - pods/proxy
          - services/proxy
        scope: '*'
      - apiGroups:
          - ""
        apiVersions:
          - '*'
        operations:
          - CREATE
          - UPDATE
        resources:
          - pods/ephemeralcontainers
          - pods/resize
        scope: '*'
  validations:
    - expression: "false"
      message: "holdpoint/C1: Interactive access to Holdpoint's pods is denied, as are proxying and resizing. Use `kubectl logs`, or `holdpoint logs` for a change."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-c1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "stepping into a run, or into the attestor"
spec:
  policyName: holdpoint-c1.static.k8s.io
  validationActions:
    - Deny
    - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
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
    - expression: "request.operation == 'DELETE' || variables.finalize || variables.labels == variables.before || (variables.tools && (request.operation == 'CREATE' || (variables.limits && (request.userInfo.username in ['${installer}']))))"
      message: "holdpoint/N1: The labels of Holdpoint's namespaces cannot be changed, because Pod Security and webhooks depend on them. Only the installer may add those of Helm and GitOps tools. Exclude these namespaces from the tool that labels them."
      reason: Forbidden
    - expression: "!variables.finalize || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['${controllerManager}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:namespace-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))"
      message: "holdpoint/N1: Only the namespace controller may finalize one of Holdpoint's namespaces. Wait for it to finish."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-n1.static.k8s.io
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "deleting or reopening our namespaces, and what lies in them with them"
spec:
  policyName: holdpoint-n1.static.k8s.io
  validationActions:
    - Deny
    - Audit

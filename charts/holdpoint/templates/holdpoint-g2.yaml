{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-g2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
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
      expression: "object.metadata.name in ['{{ join "', '" .Values.mutators }}'] && (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}'])"
    - name: validating
      expression: request.resource.resource == 'validatingwebhookconfigurations'
    - name: told
      expression: "variables.before.filter(b, !(b.unless.exists(c, c.expression.replace('\"', \"'\") == \"request.resource.group != 'authentication.k8s.io'\") || b.rules.all(r, r.?scope.orValue('*') == 'Namespaced' || !(r.?apiGroups.orValue(['*']).exists(g, g in ['*', 'authentication.k8s.io']) && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'tokenreviews'] && (k + '/').split('/')[1] in ['', '*']))))).map(b, b.server)"
  validations:
    - expression: "variables.agreed || variables.validating || variables.fresh.all(h, h.rules.all(r, !r.?apiGroups.orValue(['*']).exists(g, g in ['*', 'holdpoint.dev', 'apiextensions.k8s.io', 'admissionregistration.k8s.io', 'apiregistration.k8s.io', 'certificates.k8s.io', 'authentication.k8s.io', 'authorization.k8s.io']) && !(r.?apiGroups.orValue(['*']).exists(g, g == 'rbac.authorization.k8s.io') && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'clusterroles', 'clusterrolebindings']))))"
      message: "holdpoint/G2: This webhook or policy could modify resources that Holdpoint relies on: holdpoint.dev, cluster roles, token reviews, or all API groups. Limit it to the API groups that it needs, or add it to the chart value `mutators` and have the installer apply it."
      reason: Forbidden
    - expression: "variables.agreed || object.metadata.name + '=' + request.userInfo.username in ['{{ join "', '" .Values.mutators }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))) || variables.validating || variables.fresh.all(h, h.where.?matchLabels.orValue({}).exists(k, !k.matches('^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$') || (k in ['kubernetes.io/metadata.name', 'name'] && !(h.where.matchLabels[k] in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release']))) || h.where.?matchExpressions.orValue([]).exists(e, (e.operator in ['In', 'Exists'] && !e.key.matches('^(name|([a-z0-9.-]+[.])?(kubernetes[.]io|helm[.]sh|argoproj[.]io|fluxcd[.]io|cattle[.]io|k14s[.]io|configsync[.]gke[.]io|configmanagement[.]gke[.]io)/.*)$')) || (e.key in ['kubernetes.io/metadata.name', 'name'] && e.operator == 'In' && !e.values.exists(v, v in ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release'])) || (e.key == 'kubernetes.io/metadata.name' && e.operator == 'NotIn' && ['holdpoint-system', 'holdpoint-agents', 'holdpoint-state', 'holdpoint-approvals', 'holdpoint-none', 'holdpoint-runs-plan', 'holdpoint-runs-render', 'holdpoint-runs-apply', 'holdpoint-release'].all(n, n in e.values)) || (e.key == 'app.kubernetes.io/part-of' && e.operator == 'NotIn' && 'holdpoint' in e.values)) || h.rules.all(r, !(r.?apiGroups.orValue(['*']).exists(g, g in ['', 'apps', 'batch', 'coordination.k8s.io', 'networking.k8s.io', 'rbac.authorization.k8s.io']) && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'pods', 'secrets', 'configmaps', 'serviceaccounts', 'resourcequotas', 'limitranges', 'leases', 'deployments', 'replicasets', 'jobs', 'cronjobs', 'roles', 'rolebindings', 'networkpolicies'])) || (r.?operations.orValue(['*']) == ['CREATE'] && r.?resources.orValue(['*']) == ['pods'] && (h.which.?matchLabels.orValue({}).exists(k, !['holdpoint.dev/', 'batch.kubernetes.io/', 'app.kubernetes.io/', 'job-name', 'controller-uid', 'pod-template-hash'].exists(p, k.startsWith(p))) || h.which.?matchExpressions.orValue([]).exists(e, e.operator in ['In', 'Exists'] && [e.key].exists(k, !['holdpoint.dev/', 'batch.kubernetes.io/', 'app.kubernetes.io/', 'job-name', 'controller-uid', 'pod-template-hash'].exists(p, k.startsWith(p)))))) || (r.?resources.orValue(['*']) == ['leases'] && size(h.which.?matchLabels.orValue({})) > 0)))"
      message: "holdpoint/G2: This webhook or policy could modify Holdpoint's pods, Secrets or permissions. Exclude Holdpoint's namespaces (namespaceSelector: app.kubernetes.io/part-of NotIn [holdpoint]), or add it to the chart value `mutators`, as NAME=USER if the installer does not apply it."
      reason: Forbidden
    - expression: "variables.agreed || object.metadata.name + '=' + request.userInfo.username in ['{{ join "', '" .Values.mutators }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))) || !variables.validating || variables.fresh.all(h, h.server in variables.told || h.unless.exists(c, c.expression.replace('\"', \"'\") == \"request.resource.group != 'authentication.k8s.io'\") || h.rules.all(r, r.?scope.orValue('*') == 'Namespaced' || !(r.?apiGroups.orValue(['*']).exists(g, g in ['*', 'authentication.k8s.io']) && r.?resources.orValue(['*']).exists(k, k.split('/')[0] in ['*', 'tokenreviews'] && (k + '/').split('/')[1] in ['', '*']))))"
      message: "holdpoint/G2: This webhook would receive the tokens of Holdpoint's runs in TokenReviews. Limit it to the API groups that it needs, add the match condition request.resource.group != 'authentication.k8s.io', or add it to the chart value `mutators`, as NAME=USER if the installer does not apply it."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-g2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "rewriting a request between its writer and the rules, and reading the tokens of runs on their way"
spec:
  policyName: holdpoint-g2
  validationActions:
    - {{ if eq (.Values.hardening | default "Enforce") "Audit" }}Warn{{ else }}Deny{{ end }}
    - Audit
{{- end }}

{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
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
  name: holdpoint-r3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: starting an unapproved plan
spec:
  policyName: holdpoint-r3
  validationActions:
    - Deny
    - Audit
{{- end }}

{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-a1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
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
      expression: "request.userInfo.username.startsWith('system:serviceaccount:holdpoint-agents:') || request.userInfo.username.startsWith('holdpoint-agent:') || (has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:serviceaccounts:holdpoint-agents')) || request.userInfo.username in ['{{ join "', '" .Values.agents }}']"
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
  name: holdpoint-a1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: an agent using any permission that sloppy RBAC gave it
spec:
  policyName: holdpoint-a1
  validationActions:
    - Deny
    - Audit
{{- end }}

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t4
  finalizers:
    - holdpoint.dev/uninstall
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
  name: holdpoint-t4
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: people of holdpoint-breakglass made by a ConfigMap
spec:
  policyName: holdpoint-t4
  validationActions:
    - Deny
    - Audit

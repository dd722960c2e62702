{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-n2c
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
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
  name: holdpoint-n2c
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: losing the keys that the roles sign with and decrypt states with
spec:
  policyName: holdpoint-n2c
  validationActions:
    - Deny
    - Audit
{{- end }}

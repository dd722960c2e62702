# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r2b
  finalizers:
    - holdpoint.dev/uninstall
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
  name: holdpoint-r2b
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: "killing an apply at work, and saying of one that works that it has ended"
spec:
  policyName: holdpoint-r2b
  validationActions:
    - Deny
    - Audit

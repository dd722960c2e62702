# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t2
  finalizers:
    - holdpoint.dev/uninstall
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
  name: holdpoint-t2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: tokens that live in a Secret for ever
spec:
  policyName: holdpoint-t2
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
  name: holdpoint-t2-cluster
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: tokens that live in a Secret for ever
spec:
  policyName: holdpoint-t2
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

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t1
  finalizers:
    - holdpoint.dev/uninstall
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
  name: holdpoint-t1
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: minted identities
spec:
  policyName: holdpoint-t1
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
  name: holdpoint-t1-cluster
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: minted identities
spec:
  policyName: holdpoint-t1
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

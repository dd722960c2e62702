{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-t3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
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
      expression: "object.spec.signerName + '=' + request.userInfo.username in ['{{ join "', '" .Values.joiners }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))"
  validations:
    - expression: "variables.approval || variables.serves || variables.agreed || (request.userInfo.username.startsWith('system:node:') && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes')) || (object.spec.signerName == 'kubernetes.io/kube-apiserver-client' && (request.userInfo.username.startsWith('system:ovn-node:') || request.userInfo.username.startsWith('system:multus:'))) || variables.bootstraps || (object.spec.signerName == 'kubernetes.io/kube-apiserver-client-kubelet' && request.userInfo.username in ['{{ join "', '" .Values.joiners }}'])"
      message: "holdpoint/T3: Only nodes may request a client certificate for the API server. Sign people in through the cluster's identity provider. If this user adds nodes, list it in the chart value `joiners`."
      reason: Forbidden
    - expression: "!variables.approval || variables.of_eks || variables.agreed || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['{{ join "', '" .Values.controllerManagers }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:certificate-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (object.spec.signerName == 'kubernetes.io/kube-apiserver-client-kubelet' && request.userInfo.username in ['{{ join "', '" .Values.joiners }}'])"
      message: "holdpoint/T3: Only the certificate controller may approve a client certificate for the API server. Use another signer. If this user adds nodes, list it in the chart value `joiners`."
      reason: Forbidden
    - expression: "!variables.serves || variables.agreed || (request.userInfo.username.startsWith('system:node:') && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes'))"
      message: "holdpoint/T3: Only nodes may request a kubelet serving certificate, because its holder could pose as the API server. Use another signer."
      reason: Forbidden
    - expression: "!variables.of_eks || variables.agreed || (request.userInfo.username in ['{{ join "', '" (required "installers: with none, nobody could ever upgrade" .Values.installers) }}'])"
      message: "holdpoint/T3: Only the installer may approve a certificate of this EKS signer, because its holder could pose as the API server. Ask the installer, or add SIGNER=USER to the chart value `joiners`."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-t3
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: people and nodes made by a certificate
spec:
  policyName: holdpoint-t3
  validationActions:
    - {{ if eq (.Values.hardening | default "Enforce") "Audit" }}Warn{{ else }}Deny{{ end }}
    - Audit
{{- end }}

# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r4
  finalizers:
    - holdpoint.dev/uninstall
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
  name: holdpoint-r4
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    holdpoint.dev/stops: borrowing the identity of attestor or controller
spec:
  policyName: holdpoint-r4
  validationActions:
    - Deny
    - Audit

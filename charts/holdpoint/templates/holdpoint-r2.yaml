{{- if ne .Values.profile "static" }}
{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/admission. Edit the rules there, then: mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: holdpoint-r2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "borrowing a run's identity by a pod of one's own, or by changing one's image"
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values:
            - holdpoint-runs-plan
            - holdpoint-runs-render
            - holdpoint-runs-apply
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
          - pods
          - pods/status
        scope: '*'
  variables:
    - name: starts
      expression: request.operation == 'CREATE'
    - name: kind
      expression: "request.namespace.replace('holdpoint-runs-', '')"
    - name: pod
      expression: "variables.starts ? dyn(object) : dyn({'spec': {'containers': []}})"
    - name: containers
      expression: "variables.pod.spec.?initContainers.orValue([]) + variables.pod.spec.containers"
    - name: volumes
      expression: "variables.pod.spec.?volumes.orValue([])"
    - name: notes
      expression: "variables.pod.?metadata.?annotations.orValue({})"
    - name: placement
      expression: "['{{ include "holdpoint.runPlacement" . | fromJsonArray | join "', '" }}'].filter(p, p != '')"
    - name: selector
      expression: "variables.pod.spec.?nodeSelector.orValue({})"
    - name: required
      expression: "variables.pod.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.?nodeSelectorTerms.orValue([])"
    - name: preferred
      expression: "variables.pod.spec.?affinity.?nodeAffinity.?preferredDuringSchedulingIgnoredDuringExecution.orValue([])"
    - name: placed
      expression: |-
        variables.selector.map(k, 'node:' + string(k) + '=' + string(variables.selector[k]))
          + variables.required.map(t, 'require:' + t.?matchExpressions.orValue([])
            .filter(e, e.key != 'cloud.google.com/extended-duration-pods' || e.operator != 'In' || variables.kind != 'apply' || !('autopilot' in variables.placement))
            .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+')).filter(p, p != 'require:')
          + variables.preferred.map(t, 'prefer:' + string(t.weight) + ':' + t.preference.?matchExpressions.orValue([])
            .filter(e, e.key != 'cloud.google.com/extended-duration-pods' || e.operator != 'In' || variables.kind != 'apply' || !('autopilot' in variables.placement))
            .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+'))
  validations:
    - expression: "!variables.starts || ((request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['{{ join "', '" .Values.controllerManagers }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) && object.metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && object.metadata.?ownerReferences.orValue([]).all(o, o.kind == 'Job'))"
      message: "holdpoint/R2: Only the Job controller may create pods in this namespace, for Holdpoint's Jobs. Propose a change to start a run, or use another namespace for your own pod."
      reason: Forbidden
    - expression: "variables.starts || (object.spec == oldObject.spec && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && object.metadata.?labels.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || oldObject.metadata.?labels.orValue({})[?k] == object.metadata.?labels.orValue({})[?k]) && oldObject.metadata.?labels.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || k in object.metadata.?labels.orValue({})) && object.metadata.?annotations.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || oldObject.metadata.?annotations.orValue({})[?k] == object.metadata.?annotations.orValue({})[?k]) && oldObject.metadata.?annotations.orValue({}).all(k, !(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/')) || k in object.metadata.?annotations.orValue({})) && (object.metadata.?finalizers == oldObject.metadata.?finalizers || (request.userInfo.username == 'system:kube-controller-manager' || (request.userInfo.username in ['{{ join "', '" .Values.controllerManagers }}'] && (!request.userInfo.username.startsWith('system:serviceaccount:') || request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI=')))) || (request.userInfo.username in ['system:serviceaccount:kube-system:job-controller', 'system:serviceaccount:kube-system:generic-garbage-collector'] && request.userInfo.?extra['authentication.kubernetes.io/credential-id'].orValue([]).exists(id, id.startsWith('JTI='))))))"
      message: "holdpoint/R2: A run's pod cannot be changed. To end the run, withdraw its change with `holdpoint cancel`, or see `holdpoint stop --help`."
      reason: Forbidden
    - expression: |-
        variables.notes.all(k, variables.notes[k].matches({'holdpoint.dev/desk': '^https://([0-9.]+|[[][0-9a-f:.]+[]]):[0-9]{1,5}$',
         'holdpoint.dev/desk-pin': '^[0-9a-f]{64}$',
         'holdpoint.dev/plan-digest': '^[0-9a-f]{64}$',
         'holdpoint.dev/tools': '^sha256:[0-9a-f]{64}$',
         'holdpoint.dev/order': '^[1-9][0-9]{0,17}$',
         'holdpoint.dev/change': '^[a-z0-9.-]+/[a-z0-9.-]+$'}[?k].orValue('.*')))
      message: "holdpoint/R2: A run's holdpoint.dev/ annotations must be well formed, with an IP address as the endpoint. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !(c.name in ['companion', 'render', 'engine-run']) || (c.image in ['{{ join "', '" (prepend (.Values.formerImages | default list) (required "image: name it by digest" .Values.image)) }}']&& !has(c.command) && c.?args.orValue([])
        == ['run', string(variables.kind), '--as', string(c.name == 'engine-run' ? 'wrapper' : c.name)]))
      message: "holdpoint/R2: The containers companion, render and engine-run must use the installed image, by digest, with its standard arguments. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']|| (c.name == 'tools' && !has(c.args)
         && c.image.endsWith('@' + variables.notes[?'holdpoint.dev/tools'].orValue('-'))
         && c.?command.orValue([]) == ['/bin/cp', '-R', '/tools/.', '/tools-volume/'])
        || ((c.name == 'engine' || c.name.startsWith('provider-'))
         && c.image.matches('@sha256:[0-9a-f]{64}$') && !has(c.args)
         && c.?command.orValue([]) in [
           ['/bin/cp', '/engine/tofu', '/etc/hostname', '/engine-volume/'],
           ['/bin/cp', '/engine/terraform', '/etc/hostname', '/engine-volume/'],
           ['/bin/cp', '-R', '/providers/.', '/providers-volume/']]))
      message: "holdpoint/R2: A run cannot have extra containers, other than engine, tools and provider-*, which only copy files from an image pinned by digest. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !has(c.envFrom) && !has(c.lifecycle) && !has(c.workingDir)
          && !has(c.livenessProbe) && !has(c.readinessProbe) && !has(c.startupProbe))
      message: "holdpoint/R2: A run's containers cannot have probes, lifecycle hooks, envFrom or workingDir. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.?env.orValue([]).all(e, (c.name in ['companion', 'render', 'engine-run'] && ((e.name in {'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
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
           '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'}[e.name])) || (!has(e.valueFrom) && (e.name == 'HOLDPOINT_EXTRA_CAS' || e.name + '=' + e.?value.orValue('') in ['{{ include "holdpoint.outbound" . | fromJsonArray | join "', '" }}'])))) || (c.name == 'companion' && (e.name == 'HOLDPOINT_ROSTER_PIN' ? e.?value.orValue('') == '{{ required "rosterPin: the first roster's fingerprint" .Values.rosterPin }}' : e.name == 'HOLDPOINT_STATES_KEY' ? !has(e.valueFrom) && e.?value.orValue('') == '{{ .Values.statesKey }}' : e.?valueFrom.?fieldRef.?fieldPath.orValue('') == {'HOLDPOINT_DESK': "metadata.annotations['holdpoint.dev/desk']",
         'HOLDPOINT_DESK_PIN': "metadata.annotations['holdpoint.dev/desk-pin']",
         'HOLDPOINT_POD_UID': 'metadata.uid',
         'HOLDPOINT_POD_NAME': 'metadata.name',
         'HOLDPOINT_POD_NAMESPACE': 'metadata.namespace',
         'HOLDPOINT_CHANGE': "metadata.annotations['holdpoint.dev/change']",
         'HOLDPOINT_CHANGE_UID': "metadata.labels['holdpoint.dev/change-uid']",
         'HOLDPOINT_ROUND': "metadata.labels['holdpoint.dev/round']",
         'HOLDPOINT_STACK': "metadata.labels['holdpoint.dev/stack']",
         'HOLDPOINT_TOOLS': "metadata.annotations['holdpoint.dev/tools']",
         'HOLDPOINT_ORDER': "metadata.annotations['holdpoint.dev/order']",
         'HOLDPOINT_PLAN_DIGEST': "metadata.annotations['holdpoint.dev/plan-digest']"}[?e.name].orValue('-')))))
      message: "holdpoint/R2: A run's containers cannot have extra environment variables, or values other than the installed ones. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.volumes.all(v, has(v.projected) ? v.projected.?sources.orValue([]) != null && v.projected.sources.all(s, v.name == 'api-token' ? variables.kind == 'apply' && (has(s.serviceAccountToken) ? s.serviceAccountToken.?audience.orValue('') == ''
          : has(s.configMap) ? size(s.configMap.?items.orValue([])) > 0 && s.configMap.items.all(i,
            [s.configMap.?name.orValue(''), i.path]
            in [['kube-root-ca.crt', 'ca.crt'], ['openshift-service-ca.crt', 'service-ca.crt']])
          : has(s.downwardAPI) && s.downwardAPI.?items.orValue([]).all(i,
            i.?fieldRef.?fieldPath.orValue('') == 'metadata.namespace')) : v.name == 'handover-token' ? s.?serviceAccountToken.?audience.orValue('') == 'holdpoint-handover' : s.?serviceAccountToken.?audience.orValue('').matches('^(sts[.]amazonaws[.]com([.]cn)?|pods[.]eks[.]amazonaws[.]com|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]+)$')) : has(v.emptyDir) && v.name in {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'})
      message: "holdpoint/R2: A run can have only Holdpoint's emptyDir volumes and projected tokens, and cannot mount a Secret. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, !(c.name in ['companion', 'render', 'engine-run']) || c.?volumeMounts.orValue([]).all(m, !has(m.subPath) && !has(m.subPathExpr) && ({'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}[?m.name].orValue('') == m.mountPath || (!(m.name in {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
         'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
         'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
         'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
         'provider-downloads': '/provider-downloads', 'tools': '/tools',
         'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}) && (m.mountPath.startsWith('/var/run/secrets/') && !m.mountPath.contains('..'))))))
      message: "holdpoint/R2: A run's volumes must be mounted at their standard paths, without subPath. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name == 'companion' || c.?volumeMounts.orValue([]).all(m,
          !(m.name in ['handover-token', 'api-token', 'git-objects', 'companion'])
            && (!(m.name.startsWith('own-') || m.name.startsWith('tmp-'))
              || m.name.endsWith('-' + c.name))))
      message: "holdpoint/R2: Only a run's sidecar may mount the Kubernetes tokens and the Git objects, and no container may mount another's private volume. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']
          || c.?volumeMounts.orValue([]).all(m,
            [m.name, m.mountPath] in (c.name == 'tools' ? [['tools', '/tools-volume']]
               : [['engine', '/engine-volume'], ['providers', '/providers-volume']])))
      message: "holdpoint/R2: A container that copies an engine, tools or providers may mount only the volume that it fills. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || (
          variables.pod.spec.?automountServiceAccountToken.orValue(true) == false
          && variables.pod.spec.?restartPolicy.orValue('') == 'Never'
          && !variables.pod.spec.?shareProcessNamespace.orValue(false)
          && !variables.pod.spec.?hostNetwork.orValue(false)
          && !variables.pod.spec.?hostPID.orValue(false)
          && !variables.pod.spec.?hostIPC.orValue(false)
          && variables.containers.all(c, c.?ports.orValue([]).all(p, !has(p.hostPort)))
          && !has(variables.pod.spec.nodeName) && !has(variables.pod.spec.hostAliases)
          && !has(variables.pod.spec.dnsConfig)
          && (variables.kind != 'apply' || (!has(variables.pod.spec.activeDeadlineSeconds)
            && variables.pod.spec.?terminationGracePeriodSeconds.orValue(0) >= 120)))
      message: "holdpoint/R2: A run's pod cannot automount a token, restart, share processes, use host namespaces or ports, or set nodeName, hostAliases or dnsConfig, and an apply needs a grace period of at least 120 seconds and no deadline. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || variables.kind == 'apply'
          || variables.pod.spec.?serviceAccountName.orValue('') == (variables.kind == 'render' ? 'render'
            : variables.pod.?metadata.?labels[?'holdpoint.dev/stack'].orValue('-'))
      message: "holdpoint/R2: A render run must use the service account render, and a plan run that of its stack. Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs, and install the Deployments and the admission policies with the same values."
      reason: Forbidden
    - expression: |-
        size(variables.containers) == 0 || (
          !variables.pod.spec.?affinity.?podAffinity.hasValue() && !variables.pod.spec.?affinity.?podAntiAffinity.hasValue()
          && (variables.required + variables.preferred.map(t, t.preference)).all(t, !has(t.matchFields)
            && t.?matchExpressions.orValue([]).all(e, e.?values.orValue([]).all(v, v.matches('^[A-Za-z0-9._-]*$'))))
          && !has(variables.pod.spec.topologySpreadConstraints) && !has(variables.pod.spec.resourceClaims)
          && (variables.containers + [variables.pod.spec]).all(c,
            c.?resources.?requests.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage'])
            && c.?resources.?limits.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage']))
          && size(variables.placed) == size(variables.placement.filter(p, p != 'autopilot'))
          && variables.placed.all(p, p in variables.placement)
          && variables.placement.all(p, p == 'autopilot' || p in variables.placed))
      message: "holdpoint/R2: A run must have exactly the installed node selector and node affinity, and no spread constraint, claim or extended resource, because its node gets its tokens. Set the chart values runs.nodeSelector and runs.affinity, or autopilot on GKE Autopilot; see docs/install/cluster-settings.md."
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: holdpoint-r2
  finalizers:
    - holdpoint.dev/uninstall
  labels:
    app.kubernetes.io/part-of: holdpoint
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/stops: "borrowing a run's identity by a pod of one's own, or by changing one's image"
spec:
  policyName: holdpoint-r2
  validationActions:
    - Deny
    - Audit
{{- end }}

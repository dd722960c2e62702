# Objects of the kinds that the admission rules look at, with what these ask for. `RULE KIND` is for one rule, `run` is a place in
# an apply's Job. Ours are made from their schemas.
metadata:
  name: holdpoint-x
  generation: 3
  labels: {a: b, holdpoint.dev/x: y}
  annotations: {a: b, holdpoint.dev/delete-confirmed-by: "3:ada", holdpoint.dev/unlock-confirmed-by: "1:ada", holdpoint.dev/confirmed-by: ada}
  finalizers: [holdpoint.dev/x]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: x, uid: x, controller: true}]

mutatingwebhookconfigurations: &hooks
  webhooks:
  - name: x
    clientConfig: {url: "https://x", service: {namespace: x, name: x, port: 443}}
    namespaceSelector: {matchLabels: {a: b}, matchExpressions: [{key: a, operator: NotIn, values: [b]}]}
    objectSelector: {matchLabels: {a: b}, matchExpressions: [{key: a, operator: In, values: [b]}]}
    matchConditions: [{name: x, expression: "true"}]
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods], scope: Namespaced}]
validatingwebhookconfigurations: *hooks
mutatingadmissionpolicies: &policy
  spec:
    matchConstraints:
      namespaceSelector: {matchExpressions: [{key: a, operator: NotIn, values: [b]}]}
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods], scope: Namespaced}]
validatingadmissionpolicies: *policy
mutatingadmissionpolicybindings: {spec: {policyName: x}}
validatingadmissionpolicybindings: {spec: {policyName: x}}
customresourcedefinitions: {spec: {group: holdpoint.dev}, status: {storedVersions: [v1]}}
apiservices: {spec: {group: holdpoint.dev, service: {namespace: x, name: x}}, status: {conditions: []}}

namespaces:
  metadata: {name: holdpoint-state, labels: {app.kubernetes.io/part-of: holdpoint, pod-security.kubernetes.io/enforce: restricted}}
  spec: {finalizers: [kubernetes]}
leases: {metadata: {name: holdpoint-canary}, spec: {holderIdentity: canary}}
configmaps: {data: {a: b}}
t4 configmaps: {metadata: {name: aws-auth}, data: {mapRoles: "- groups: ['holdpoint-{{SessionName}}']", mapUsers: "- username: ada"}}
d7 secrets: {type: holdpoint.dev/state, immutable: true, data: {bytes: eA==}}
n2c secrets: {metadata: {name: operator-signing}, type: Opaque, immutable: false, data: {key: eA==, states: eHh4eHh4eHg=}}
t2 secrets: {metadata: {annotations: {kubernetes.io/service-account.name: attestor}}, type: kubernetes.io/service-account-token}
t3b secrets: {type: bootstrap.kubernetes.io/token, data: {token-id: eA==}}
serviceaccounts: {automountServiceAccountToken: false, secrets: [{name: x}], imagePullSecrets: [{name: x}]}
t1 serviceaccounts: {metadata: {name: job-controller}, spec: {audiences: [x], boundObjectRef: {kind: Pod, apiVersion: v1, name: x, uid: x}}}
resourcequotas: {spec: {hard: {pods: "0"}}}
limitranges: {spec: {limits: [{type: Pod}]}}
networkpolicies: {spec: {podSelector: {}}}
certificatesigningrequests: {spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, request: eA==, usages: [client auth]}, status: {conditions: []}}

roles: &role {rules: [{apiGroups: [holdpoint.dev], resources: [approvedplans], verbs: [apply], resourceNames: [x]}]}
clusterroles: *role
rolebindings: &binding
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-x}
  subjects: [{kind: ServiceAccount, name: approved-plans, namespace: holdpoint-approvals}]
clusterrolebindings: *binding

jobs: {run: ""}
pods: {run: /spec/template}
r4b pods: {target: {kind: Node, name: x}}
bindings: {target: {kind: Node, name: x}}
deployments: &workload {spec: {replicas: 1, template: {spec: {serviceAccountName: attestor, containers: [{name: x, image: x}]}}}}
replicasets: *workload
statefulsets: *workload
daemonsets: *workload
replicationcontrollers: *workload
cronjobs: {spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {containers: [{name: x, image: x}]}}}}}}
services: {}

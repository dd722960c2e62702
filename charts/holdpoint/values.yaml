# The admission policies name image, formerImages, rosterPin, the lists of users, mutators, keys, statesKey, and the values that are
# marked below. Changing one without a new image stops applies until two people have acknowledged it: docs/operate/two-person-operations.md.
# By digest: name@sha256:…
image: ""
# What runs started by the former release may still carry; name it here during an upgrade, and leave it out in the next one.
formerImages: []
# Never only where the nodes hold the image themselves.
pullPolicy: IfNotPresent
# For how many stacks a plan and a render run stand by, started before anybody asks: those that were worked on last, for fifteen
# minutes. The next review comes in half the time; each pair asks its nodes for 0.9 GiB of memory, with providers for 2.4. 0 for none.
standbyStacks: 2
# How many changes are scanned and planned at a time, from 1 to 40. The others wait in the plan queue. Allow about two processors for each.
concurrentPlans: 8
# How many megabytes of the cluster's etcd (2 GB unless you gave it more) states and plans may take, 20 at least. Plans get half of it,
# and none is made while they have that. States are always stored, and deleted only by a policy's stateRetention; `holdpoint doctor` says when four fifths are taken.
custodyMegabytes: 200
# Days after which a finished change is deleted from the cluster, 30 at least. The ledger keeps its record. 0 keeps them all; `holdpoint init` writes 90.
finishedChangeDays: 0
# Fingerprint of the first roster, 64 hexadecimal digits; `holdpoint settings verify` prints it.
rosterPin: ""
# User names that may install and upgrade, exactly as the API server knows them. Never empty.
installers: []
# User names that count as agents although they are not accounts of holdpoint-agents.
agents: []
# Enforce or Audit, for the policies that judge other people's objects: webhooks, certificate requests, tokens of built-in controllers,
# bootstrap tokens and aws-auth. In Audit they only warn. Going from Enforce to Audit takes two people (docs/security/admission-policies.md).
hardening: Enforce
# User names of kube-controller-manager and of the schedulers, where they are not system:kube-controller-manager and
# system:kube-scheduler. On Gardener: system:serviceaccount:kube-system:kube-controller-manager and
# system:serviceaccount:kube-system:kube-scheduler. `holdpoint doctor` lists the candidates.
controllerManagers: []
schedulers: []
# User names that ask for, approve or prepare the certificates of new nodes, besides Kubernetes itself. On GKE, OpenShift and with
# Cluster API nodes do not join without theirs; with kubeadm, `kubeadm token create` runs as kubernetes-admin. Where new nodes join by
# bootstrap tokens that the cloud renews, as on AKS and with Gardener, it is who writes those Secrets in kube-system.
# SIGNER=USER asks for and approves certificates of that signer. OpenShift needs three of them, or the network of its nodes ends within a
# day, and logins with the next certificate:
# kubernetes.io/kube-apiserver-client=system:serviceaccount:openshift-network-node-identity:network-node-identity
# kubernetes.io/kube-apiserver-client=system:serviceaccount:openshift-authentication-operator:authentication-operator
# kubernetes.io/kube-apiserver-client=system:serviceaccount:openshift-monitoring:cluster-monitoring-operator
joiners: []
# Mutating webhook configurations that may touch Holdpoint's pods, by name, written by the installer: a cloud's pod identity. They may
# add its variables and its token; a sidecar is refused, so leave Holdpoint's namespaces out of a mesh. A validating webhook stands here
# that may be sent the tokens of runs. A cloud's add-on that brings its own, as Azure Policy does, is switched on before Holdpoint.
# A policy engine that writes its own ones is named with its user, who may write that one and no other, whatever is in it:
# kyverno-resource-mutating-webhook-cfg=system:serviceaccount:kyverno:kyverno-admission-controller
# So is the Vertical Pod Autoscaler, which deletes its own at each start, makes it again, and ends where it may not:
# vpa-webhook-config=system:serviceaccount:kube-system:vpa-admission-controller
mutators: []
# Where the keys of operator and attestor are. secrets: in Secrets, so whoever can read those holds them. aws-kms: closed by AWS KMS, and
# with them all states and plans (docs/security/keys.md); aws-kms:URL for a cloud that answers at one address of its own.
keys: secrets
# Public half of the key that closes states and plans, in base64; empty for none. Whoever could change it could make states unreadable,
# so the admission rules name it (docs/security/keys.md).
statesKey: ""
# api: the admission rules are installed as objects of the API. static: the API server has them from files of its own, which
# no request can change (docs/security/admission-policies.md#static-profile).
profile: api
# A Service and a NetworkPolicy through which a forge's webhooks reach a role (docs/install/forges.md). No admission rule names these values.
webhooks:
  operator: false
  attestor: false
  # NetworkPolicy peers that may connect, such as your ingress controller's namespace. Empty allows every source.
  from: []

# The read-only web console (docs/operate/console.md). `holdpoint init` enables it. No admission rule names these values.
console:
  enabled: false
  # The address of your ingress for the Service console. Without url and oidc, only `kubectl port-forward` reaches the console.
  url: ""
  oidc: {issuer: "", clientId: "", groups: [], groupsClaim: groups}
  # NetworkPolicy peers that may connect once there is a login. Empty allows every source.
  from: []

# Replicas of the operator and of the attestor. One is the leader, and the others wait to take over.
replicas: 2
# Seconds between polls of Git and the forge (docs/install/forges.md#polling). No admission rule names these values.
polling:
  seconds: 2
  # After five minutes without an open change, and while GitLab's rate limit runs low.
  idleSeconds: 15
  # Replaces idleSeconds for an idle role that receives webhooks.
  webhookSeconds: 30
# error, warn, info or debug.
logLevel: info
# text or json.
logFormat: text
# See docs/operate/monitoring.md. The first two need the Prometheus Operator's CRDs.
metrics:
  serviceMonitor: {enabled: false, labels: {}, interval: 30s}
  prometheusRule: {enabled: false, labels: {}}
  # A ConfigMap for Grafana's dashboard sidecar.
  dashboard: {enabled: false, labels: {grafana_dashboard: "1"}}

# The values below are described in docs/install/cluster-settings.md.
# For the four Deployments, in the form of a pod's spec. The affinity is merged with a soft anti-affinity between replicas.
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# Run pods use these too, unless runs.imagePullSecrets is set.
imagePullSecrets: []
podLabels: {}
podAnnotations: {}
# Requests and limits by container, merged with the defaults. A request above a default limit raises it.
resources:
  operator: {}
  attestor: {}
  providerCache: {}
  canary: {}
  retention: {}
  console: {}
# For plan, render and apply pods. The admission policies name nodeSelector and affinity.
runs:
  nodeSelector: {}
  # Only nodeAffinity, with matchExpressions.
  affinity: {}
  tolerations: []
  priorityClassName: ""
  imagePullSecrets: []
  podLabels: {}
  podAnnotations: {}
  # Of the engine and its providers, and of the sidecar, merged with the defaults. An apply requests its memory limit.
  resources: {}
  sidecarResources: {}
  # Further NetworkPolicy egress rules for plan and apply runs, such as port 22 for Git over SSH. `holdpoint init` adds DNS and the forge's port.
  egress: []
# A PodDisruptionBudget that makes a node drain wait for a running apply.
disruptionBudget: true
# The admission policies name the next three values.
proxy:
  # http://HOST:PORT, without credentials. Used for Git over HTTPS, the forge, downloads, the engine and its providers.
  url: ""
  # Hosts, domains and networks that are reached directly, besides loopback, the API server and Holdpoint's own pods.
  noProxy: []
# PEM certificates to trust besides the public authorities: --set-file extraCAs=FILE.
extraCAs: ""
# true on GKE Autopilot, which adds a node affinity to apply pods.
autopilot: false
# true lets runs reach DNS on the node, and applies the API server, under Cilium. auto looks for Cilium's API in the cluster.
cilium: auto

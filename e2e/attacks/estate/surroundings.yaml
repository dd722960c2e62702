# What is on every cluster besides Holdpoint.
apiVersion: v1
kind: Namespace
metadata: {name: default-things}
---
# A mesh that leaves Holdpoint out. It matches nothing: there is no v9 of pods.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: mesh}
webhooks:
- name: a.mesh.example
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {url: "https://mesh.example/"}
  namespaceSelector: {matchExpressions: [{key: app.kubernetes.io/part-of, operator: NotIn, values: [holdpoint]}]}
  rules:
  - {apiGroups: [""], apiVersions: [v9], operations: [CREATE], resources: [pods]}
---
# Without its account Kubernetes deletes such a Secret at once.
apiVersion: v1
kind: ServiceAccount
metadata: {name: harmless, namespace: kube-system}
---
apiVersion: v1
kind: Secret
metadata: {name: harmless, namespace: kube-system, annotations: {kubernetes.io/service-account.name: harmless}}
type: kubernetes.io/service-account-token
---
# What an administrator hands to the operator.
apiVersion: v1
kind: Secret
metadata: {name: operator-signing, namespace: holdpoint-system}
type: Opaque
stringData: {key: none, states: the key of all states}
---
apiVersion: v1
kind: Secret
metadata: {name: old-registry, namespace: holdpoint-system}

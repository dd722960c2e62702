# The accounts of a stack's plans and applies in the cluster that it manages. Helm stores its releases in Secrets.
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: plan, namespace: shop}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: apply, namespace: shop}}
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: plan, namespace: shop}
    rules: [{apiGroups: [""], resources: [configmaps, secrets, persistentvolumeclaims], verbs: [get, list]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: apply, namespace: shop}
    rules: [{apiGroups: [""], resources: [configmaps, secrets, persistentvolumeclaims], verbs: ["*"]}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: plan, namespace: shop}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: plan}
    subjects: [{kind: ServiceAccount, name: plan, namespace: shop}]
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: apply, namespace: shop}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: apply}
    subjects: [{kind: ServiceAccount, name: apply, namespace: shop}]

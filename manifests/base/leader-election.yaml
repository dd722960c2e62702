# Each of the two roles elects its leader with a Lease of its own. RBAC cannot limit `create` by name.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-operator-election, namespace: holdpoint-system}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-operator]
  verbs: [get, update, patch]
# Records how far the role has followed each forge, for its next start.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-operator-forges]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-operator-election, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-operator-election}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor-election, namespace: holdpoint-system}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-attestor]
  verbs: [get, update, patch]
# Records how far the role has followed each forge, for its next start.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-attestor-forges]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor-election, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor-election}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}

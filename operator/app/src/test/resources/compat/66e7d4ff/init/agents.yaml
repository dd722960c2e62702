# Each agent's service account. It may open changes and read them. List a new agent on the roster too.
apiVersion: v1
kind: ServiceAccount
metadata: {name: "agent", namespace: holdpoint-agents}
---
# Only the installers may issue the agents' tokens.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: agent-tokens, namespace: holdpoint-agents}
rules:
- {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: agent-tokens, namespace: holdpoint-agents}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: agent-tokens}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: User, name: "installer@shop.example"}

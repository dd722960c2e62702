# Lets cleo run `holdpoint state import`.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: state-import, namespace: holdpoint-state}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - {apiGroups: [holdpoint.dev], resources: [stackstates], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: state-import, namespace: holdpoint-state}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: state-import}
subjects: [{kind: User, name: cleo}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: state-import-change}
rules:
  - {apiGroups: [holdpoint.dev], resources: [infrastructurechanges], verbs: [get, list, watch, create, patch]}
  - {apiGroups: [holdpoint.dev], resources: [infrastructurestacks], verbs: [get, list]}
  - {apiGroups: [apps], resources: [deployments], resourceNames: [operator], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: state-import-change}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: state-import-change}
subjects: [{kind: User, name: cleo}]

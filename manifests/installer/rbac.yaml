apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdpoint-installer
  labels:
    app.kubernetes.io/part-of: holdpoint
rules:
- apiGroups: [""]
  resources: [namespaces, serviceaccounts, resourcequotas]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, update, patch]
# Only for the chart's values webhooks and metrics.
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, create, update, patch]
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors, prometheusrules]
  verbs: [get, list, watch, create, update, patch]
# Helm deletes these objects when their chart values are turned off.
- apiGroups: [""]
  resources: [services]
  resourceNames: [attestor-webhooks, console, holdpoint-metrics, operator-webhooks]
  verbs: [delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  resourceNames: [attestor-webhooks, operator-webhooks]
  verbs: [delete]
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors, prometheusrules]
  resourceNames: [holdpoint]
  verbs: [delete]
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [console]
  verbs: [delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  resourceNames: [holdpoint-applies]
  verbs: [delete]
# `holdpoint install` checks that the priority classes in the values exist.
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [get]
# `holdpoint install` waits for the canary's result.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-canary]
  verbs: [get]
# No Secrets: keys and credentials come from an administrator. It hands out permissions that it does not hold itself.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings, clusterroles, clusterrolebindings]
  verbs: [get, list, watch, create, update, patch, escalate, bind]
- apiGroups: [holdpoint.dev]
  resources: ["*"]
  verbs: [get, list, watch, create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdpoint-installer
  labels:
    app.kubernetes.io/part-of: holdpoint
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: holdpoint-installer
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: User
  name: holdpoint-installer
---
# Helm remembers what it installed here, as ConfigMaps (HELM_DRIVER=configmap): its own choice, Secrets, would need an
# installer that can read Secrets.
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-release
  labels:
    app.kubernetes.io/part-of: holdpoint
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdpoint-installer
  namespace: holdpoint-release
  labels:
    app.kubernetes.io/part-of: holdpoint
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdpoint-installer
  namespace: holdpoint-release
  labels:
    app.kubernetes.io/part-of: holdpoint
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: holdpoint-installer
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: User
  name: holdpoint-installer

# Least privilege per identity. RBAC is the first line; the admission policies are the one that counts.
# The controller reads what was asked and what is in force, and writes what became of it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-controller}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [get, list, watch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges/status]
  verbs: [get, update, patch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks, changerepositories, changepolicies, approverrosters, deletionguards]
  verbs: [get, list, watch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks/status, changerepositories/status, changepolicies/status, approverrosters/status, deletionguards/status]
  verbs: [get, update, patch]
- apiGroups: [holdpoint.dev]
  resources: [stackinventories]
  verbs: [get, list, create, update, delete]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-system}
rules:
# What the canary says.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
# It opens changes for pull requests and unapplied commits, and withdraws those (policy A2).
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-agents}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-agents}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
# Secrets are read one by one: no list and no watch, so that no cache holds state bytes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-state}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructureplans]
  verbs: [get, list, watch, create]
- apiGroups: [holdpoint.dev]
  resources: [stackstates]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-state}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
# The Secrets that stacks name as variables or environment.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-secrets}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-secrets}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-runs-plan}
rules:
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, delete]
# It annotates a long plan's pod for node autoscalers. Policy R2 allows no change of the pod's spec.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-runs-plan}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-runs-render}
rules:
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, delete]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-runs-render}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
# It starts apply runs, and removes what is left of one when its change has ended and is in the ledger.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-controller, namespace: holdpoint-runs-apply}
rules:
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, delete]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-controller, namespace: holdpoint-runs-apply}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-controller}
subjects:
- {kind: ServiceAccount, name: controller, namespace: holdpoint-system}
---
# The attestor derives again what the controller wrote, and grants.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-attestor}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [get, list, watch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges/status]
  verbs: [get, update, patch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks, changerepositories, changepolicies, approverrosters, deletionguards]
  verbs: [get, list, watch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks/status, changerepositories/status, changepolicies/status, approverrosters/status, deletionguards/status]
  verbs: [get, update, patch]
# Delivers signed settings from Git.
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks, changepolicies, deletionguards]
  verbs: [create, update]
- apiGroups: [holdpoint.dev]
  resources: [approverrosters]
  verbs: [update]
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-attestor}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor, namespace: holdpoint-system}
rules:
# What the canary says.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor, namespace: holdpoint-state}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructureplans]
  verbs: [get, list, watch]
# It creates the empty StackState of a new stack.
- apiGroups: [holdpoint.dev]
  resources: [stackstates]
  verbs: [get, list, watch, create]
- apiGroups: [holdpoint.dev]
  resources: [stackstates/status]
  verbs: [get, update, patch]
# It lists the metadata of state versions and labels the expired ones; rule D7 allows no other update.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor, namespace: holdpoint-state}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
# A grant hands out a permission that nobody holds, hence escalate and bind; rule P1 limits what it may write here.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor, namespace: holdpoint-approvals}
rules:
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  verbs: [get, list, create, delete, escalate, bind]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [get, list, create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor, namespace: holdpoint-approvals}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor, namespace: holdpoint-runs-render}
rules:
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch, create, delete]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor, namespace: holdpoint-runs-render}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
# It creates the service accounts of a new stack, here and in holdpoint-runs-apply. Policy N2 admits only plain ones.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor, namespace: holdpoint-runs-plan}
rules:
- apiGroups: [""]
  resources: [serviceaccounts]
  verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor, namespace: holdpoint-runs-plan}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
# It looks whether a run is gone, and deletes a finished pod so that its token dies before the lock is freed.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-attestor, namespace: holdpoint-runs-apply}
rules:
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, delete]
- apiGroups: [""]
  resources: [serviceaccounts]
  verbs: [get, create]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-attestor, namespace: holdpoint-runs-apply}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-attestor}
subjects:
- {kind: ServiceAccount, name: attestor, namespace: holdpoint-system}
---
# For the apply accounts of all stacks. Policies F5, L2 and D7 confine each run's writes to its own stack.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-apply-run}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [get]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges/status]
  verbs: [get, update, patch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks, changerepositories, changepolicies, approverrosters, deletionguards]
  verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-apply-run}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-apply-run}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:holdpoint-runs-apply"}
---
# An apply run reads no Secret: it gets plan and state from the operator.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-apply-run, namespace: holdpoint-state}
rules:
- apiGroups: [holdpoint.dev]
  resources: [stackstates, infrastructureplans]
  verbs: [get]
- apiGroups: [holdpoint.dev]
  resources: [stackstates/status]
  verbs: [get, update, patch]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-apply-run, namespace: holdpoint-state}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-apply-run}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:holdpoint-runs-apply"}
---
# Agents ask, look, and withdraw their own (rule A1).
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-agents, namespace: holdpoint-agents}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [get, list, watch, create, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-agents, namespace: holdpoint-agents}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-agents}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:holdpoint-agents"}
---
# Two people of this group together delete what protects and free a lock (rules D2, D3, L2, L3; docs/operate/two-person-operations.md); one of
# them alone does neither.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-breakglass}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks, changerepositories, changepolicies, approverrosters, deletionguards, stackstates, infrastructureplans]
  verbs: [get, list, watch, patch, delete]
- apiGroups: [holdpoint.dev]
  resources: [breakglasses]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [holdpoint.dev]
  resources: [stackstates/status]
  verbs: [get, patch]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [get, list, watch]
# Which say that somebody confirmed a deletion or an unlock; those about settings lie in no namespace of ours.
- apiGroups: [""]
  resources: [events]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-breakglass}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-breakglass}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: holdpoint-breakglass}
---
# Exactly what it must be denied, so that no other answer says anything, and what it needs to tell.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-canary}
rules:
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [holdpoint-state]
  verbs: [delete]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [stackstates.holdpoint.dev]
  verbs: [delete]
# Beside the grants; no binding of others than the attestor is let in there (rule P1).
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  resourceNames: [holdpoint-attestor]
  verbs: [delete]
# Half of the rules are in the kinds.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [approverrosters.holdpoint.dev, breakglasses.holdpoint.dev, changepolicies.holdpoint.dev, changerepositories.holdpoint.dev, deletionguards.holdpoint.dev, infrastructurechanges.holdpoint.dev, infrastructureplans.holdpoint.dev, infrastructurestacks.holdpoint.dev, stackinventories.holdpoint.dev, stackstates.holdpoint.dev]
  verbs: [get]
- apiGroups: [holdpoint.dev]
  resources: [breakglasses]
  verbs: [get, list, create]
- apiGroups: [holdpoint.dev]
  resources: [breakglasses/status]
  verbs: [patch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings, mutatingadmissionpolicies, mutatingadmissionpolicybindings]
  verbs: [list]
# It says who can read the Secrets of Holdpoint.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings, clusterroles, clusterrolebindings]
  verbs: [list]
# And whom an authorizer before RBAC refuses them.
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-canary}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-canary}
subjects:
- {kind: ServiceAccount, name: canary, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-canary, namespace: holdpoint-state}
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [holdpoint.dev]
  resources: [stackstates]
  verbs: [list, delete]
- apiGroups: [holdpoint.dev]
  resources: [stackstates/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-canary, namespace: holdpoint-state}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-canary}
subjects:
- {kind: ServiceAccount, name: canary, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-canary, namespace: holdpoint-agents}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  verbs: [list]
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-canary, namespace: holdpoint-agents}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-canary}
subjects:
- {kind: ServiceAccount, name: canary, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-canary, namespace: holdpoint-runs-plan}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-canary, namespace: holdpoint-runs-plan}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-canary}
subjects:
- {kind: ServiceAccount, name: canary, namespace: holdpoint-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-canary, namespace: holdpoint-system}
rules:
- apiGroups: [""]
  resources: [pods, events]
  verbs: [create]
- apiGroups: [""]
  resources: [serviceaccounts/token]
  resourceNames: [canary]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-canary, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-canary}
subjects:
- {kind: ServiceAccount, name: canary, namespace: holdpoint-system}
---
# Apply runs ask what it saw before they claim an order.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-vigil, namespace: holdpoint-system}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-canary]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-vigil, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-vigil}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:holdpoint-runs-apply"}
---
# Before they free a lock, people look whether somebody still works under it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-breakglass, namespace: holdpoint-runs-apply}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-breakglass, namespace: holdpoint-runs-apply}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-breakglass}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: holdpoint-breakglass}
---
# It deletes plans, candidates that nobody restored, and the states that the attestor marked as expired (rule D7). To know
# what is still needed it reads all changes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-retention}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges]
  # With finishedChangeDays. Policy D8 lets it delete only changes whose end the ledger has.
  verbs: [get, list, delete]
# What is granted is needed.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-retention}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-retention}
subjects:
- {kind: ServiceAccount, name: retention, namespace: holdpoint-system}
---
# RBAC has no verb for names and sizes alone. It asks for no more, and reads no Secret by its name.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-retention, namespace: holdpoint-state}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructureplans]
  verbs: [get, list, delete]
- apiGroups: [holdpoint.dev]
  resources: [stackstates]
  verbs: [get, list]
- apiGroups: [""]
  resources: [secrets]
  verbs: [list, delete]
- apiGroups: [""]
  resources: [events]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-retention, namespace: holdpoint-state}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-retention}
subjects:
- {kind: ServiceAccount, name: retention, namespace: holdpoint-system}
---
# Where it says what it saw.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: holdpoint-retention, namespace: holdpoint-system}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdpoint-retention]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: holdpoint-retention, namespace: holdpoint-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdpoint-retention}
subjects:
- {kind: ServiceAccount, name: retention, namespace: holdpoint-system}
---
# `holdpoint propose` finds the stack that an edit belongs to, and `holdpoint resources` reads its inventory.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: holdpoint-agents}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurestacks, changerepositories, stackinventories]
  verbs: [get, list]
# The policies say whether edits with a credential are refused before they are sent.
- apiGroups: [holdpoint.dev]
  resources: [changepolicies]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: holdpoint-agents}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-agents}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:serviceaccounts:holdpoint-agents"}

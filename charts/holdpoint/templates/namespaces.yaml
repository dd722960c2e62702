{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Fixed names: the admission policies name them literally (rule N1 keeps them and their labels).
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-system
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "operator, attestor and their keys"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-agents
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: baseline
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "accounts of agents; they open changes here"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-state
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "states, plans and their bytes; no pods"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-secrets
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "Secrets that stacks name; no pods"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-approvals
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "grants: the facts that rule R3 asks for; no pods"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-none
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "stays empty: a grant that also stands here stands everywhere and means nothing (R3)"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-runs-plan
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "plan runs"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-runs-render
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "render runs"
---
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-runs-apply
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "apply runs"

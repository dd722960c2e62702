# Run pods may reach only the destinations in this file. That takes a network plugin that enforces NetworkPolicies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-deny, namespace: holdpoint-runs-plan}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-deny, namespace: holdpoint-runs-render}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-deny, namespace: holdpoint-runs-apply}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
# The role that started the run: its run endpoint (8443) and its provider cache (8444).
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-desk, namespace: holdpoint-runs-plan}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdpoint-system}}
      podSelector: {matchLabels: {app.kubernetes.io/name: operator}}
    ports: [{protocol: TCP, port: 8443}, {protocol: TCP, port: 8444}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-desk, namespace: holdpoint-runs-render}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdpoint-system}}
    ports: [{protocol: TCP, port: 8443}, {protocol: TCP, port: 8444}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-desk, namespace: holdpoint-runs-apply}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdpoint-system}}
      podSelector: {matchLabels: {app.kubernetes.io/name: operator}}
    ports: [{protocol: TCP, port: 8443}, {protocol: TCP, port: 8444}]
---
# Cloud interfaces, Git and the API server, by HTTPS; never the cloud's metadata service. What the sidecar may reach,
# the engine may reach. The link-local addresses are resolvers, on port 53 only: NodeLocal DNSCache (also on GKE
# Autopilot), Cloud DNS for GKE, and LocalDNS on AKS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-https, namespace: holdpoint-runs-plan}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - to:
    - ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}
    ports: [{protocol: TCP, port: 443}, {protocol: TCP, port: 6443}]
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
    - ipBlock: {cidr: 169.254.20.10/32}
    - ipBlock: {cidr: 169.254.169.254/32}
    - ipBlock: {cidr: 169.254.10.11/32}
    ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-https, namespace: holdpoint-runs-apply}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
  - to:
    - ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}
    ports: [{protocol: TCP, port: 443}, {protocol: TCP, port: 6443}]
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
    - ipBlock: {cidr: 169.254.20.10/32}
    - ipBlock: {cidr: 169.254.169.254/32}
    - ipBlock: {cidr: 169.254.10.11/32}
    ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
---
# Only run pods hand over to the roles; probes come from the node.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: holdpoint-desk, namespace: holdpoint-system}
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress:
  - from:
    - namespaceSelector:
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: In
          values: [holdpoint-runs-plan, holdpoint-runs-render, holdpoint-runs-apply]
    ports: [{protocol: TCP, port: 8443}, {protocol: TCP, port: 8444}]
  - ports: [{protocol: TCP, port: 8080}]

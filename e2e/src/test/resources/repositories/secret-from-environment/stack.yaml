apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata: {name: parcels}
spec:
  version: 1
  repository: infra
  path: dns
  stage: Production
  engine: {name: OpenTofu}
  providers:
  - {source: cloudflare/cloudflare}
  accounts: {plan: parcels, apply: parcels}
  requesters: ["system:serviceaccount:holdpoint-agents:claude"]
  policies: [production]
  secrets:
    variables:
    - {name: edge_token, secret: cloudflare, key: token}

apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata: {name: parcels}
spec:
  version: 1
  repository: infra
  path: app
  stage: Production
  engine: {name: OpenTofu}
  providers:
  - {source: hashicorp/aws}
  accounts: {plan: parcels, apply: parcels}
  requesters: ["system:serviceaccount:holdpoint-agents:claude"]
  policies: [production]
  workspace: prod
  varFiles: [envs/prod.tfvars]

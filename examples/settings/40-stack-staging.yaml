apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata:
  name: staging
spec:
  version: 1
  repository: infra
  path: live/staging
  sharedPaths: [modules]
  stage: Staging
  engine: {name: OpenTofu}
  providers:
    - {source: hashicorp/random, version: "~> 3.0"}
  providerDownloads:
    registry: ${registry}
    caBundle: ${ca}
  varFiles: [staging.tfvars]
  secrets:
    variables:
      - {name: db_password, secret: staging-database, key: password}
  requesters: [system:serviceaccount:holdpoint-agents:claude, cleo]
  accounts: {plan: staging, apply: staging}
  policies: [shop]
  forgeReviews: Count
  drafts: {maxOpen: 5}
  publishInventory: true
  triggers: [PullRequest]
  capabilities:
    baseline: ${baseline}

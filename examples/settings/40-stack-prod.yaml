apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata:
  name: prod
spec:
  version: 1
  repository: infra
  path: live/prod
  sharedPaths: [modules]
  stage: Production
  engine: {name: OpenTofu}
  providers:
    - {source: hashicorp/random, version: "~> 3.0"}
  providerDownloads:
    registry: ${registry}
    caBundle: ${ca}
  varFiles: [prod.tfvars]
  secrets:
    variables:
      - {name: db_password, secret: prod-database, key: password}
  requesters: [system:serviceaccount:holdpoint-agents:claude, cleo]
  accounts: {plan: prod, apply: prod}
  policies: [shop]
  forgeReviews: Count
  drafts: {maxOpen: 5}
  publishInventory: true
  triggers: [PullRequest]
  # With capabilities on both stacks, an edit of a shared module gets one pull request for both.
  capabilities:
    baseline: ${baseline}
  staging:
    stack: staging

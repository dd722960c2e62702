apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata:
  name: orders
spec:
  version: 1
  repository: infra
  path: live/orders
  stage: Production
  engine: {name: OpenTofu}
  providers:
    - {source: cyrilgdn/postgresql, version: "~> 1.26"}
  providerDownloads:
    registry: ${registry}
    caBundle: ${ca}
  variables:
    - {name: host, value: ${databaseHost}}
    - {name: port, value: ${databasePort}}
  # Plans run before anyone approves, so their login can only read the server's catalog.
  secrets:
    planEnv:
      - {name: PGUSER, secret: orders-plan, key: user}
      - {name: PGPASSWORD, secret: orders-plan, key: password}
    applyEnv:
      - {name: PGUSER, secret: orders-apply, key: user}
      - {name: PGPASSWORD, secret: orders-apply, key: password}
  # Holdpoint keeps the state in this bucket current and locked.
  backend:
    type: s3
    config:
      - {name: bucket, value: shop-states}
      - {name: key, value: orders.tfstate}
      - {name: region, value: us-east-1}
      - {name: endpoints.s3, value: ${bucketUrl}}
      - {name: use_path_style, value: "true"}
      - {name: use_lockfile, value: "true"}
    caBundle: ${ca}
  requesters: [system:serviceaccount:holdpoint-agents:claude, cleo]
  accounts: {plan: orders, apply: orders}
  policies: [shop]
  forgeReviews: Count
  drafts: {maxOpen: 5}
  publishInventory: true
  triggers: [PullRequest]
  capabilities:
    baseline: ${baseline}

apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata: {name: shop}
spec:
  version: 1
  repository: infra
  stage: Production
  engine: {name: OpenTofu}
  providers:
    - {source: hashicorp/aws, version: ">= 0.1"}
  accounts: {plan: shop, apply: shop}
  policies: [production]
---
apiVersion: holdpoint.dev/v1alpha1
kind: ChangePolicy
metadata: {name: production}
spec:
  version: 1
  tiers:
  - {tier: Low, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: Normal, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: High, approvals: 2, signedTags: 1, touch: NotRequired}
  - {tier: Critical, approvals: 2, signedTags: 1, touch: NotRequired}
  edition: 3
  keepApprovals: [Low, Normal]
  stateRetention: {keepVersions: 20, keepDays: 90, keepIntermediateHours: 24}
---
apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata: {name: shop-data}
spec:
  version: 1
  stack: shop
  holds: [Data]
  reason: These resources store data.

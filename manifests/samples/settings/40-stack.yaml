# One root module with its state. See docs/stacks/providers-and-engines.md for providers, and docs/install/cloud-sign-in.md for cloud roles.
apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata: {name: shop}
spec:
  version: 1
  repository: infra
  path: stacks/shop
  stage: Production
  engine: {name: OpenTofu}
  providers:
  - {source: hashicorp/aws, version: "~> 6.0"}
  providerDownloads:
    hosts: [registry.opentofu.org, github.com, "*.githubusercontent.com"]
  cloud:
    tokenAudience: sts.amazonaws.com
    plan:
    - {name: AWS_REGION, value: eu-central-1}
    - {name: AWS_ROLE_ARN, value: "arn:aws:iam::123456789012:role/shop-plan"}
    - {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: /var/run/holdpoint-cloud/token}
    apply:
    - {name: AWS_REGION, value: eu-central-1}
    - {name: AWS_ROLE_ARN, value: "arn:aws:iam::123456789012:role/shop-apply"}
    - {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: /var/run/holdpoint-cloud/token}
  accounts: {plan: shop, apply: shop}
  requesters: ["system:serviceaccount:holdpoint-agents:claude"]
  policies: [production]
  permits: {provisioners: Deny, external: Deny}
  # A plan is stopped after its time. An apply never is: after its time a person is asked to look. credentialSeconds is the session
  # time of the role for applies: the lock of a pod that died is not freed before it has gone by.
  limits: {planSeconds: 1800, applySeconds: 7200, credentialSeconds: 3600}

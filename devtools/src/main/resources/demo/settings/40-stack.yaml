apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata:
  name: shop
spec:
  version: 1
  repository: infra
  path: stacks/shop
  engine:
    name: ${engineName}
    version: ${engineVersion}
    image: ${engineImage}
    sha256: ${engineSha256}
  stage: Production
  requesters:
    - system:serviceaccount:holdpoint-agents:claude
  accounts: {plan: shop, apply: shop}
  policies: [shop]
  permits: {provisioners: Deny, external: Deny}
  # No cloud is reached from here, so no credential outlives a pod for longer than the pod's own token.
  limits: {planSeconds: 120, applySeconds: 600, startSeconds: 60, credentialSeconds: 40}

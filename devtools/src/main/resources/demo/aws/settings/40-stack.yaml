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
  providers:
    - {source: hashicorp/aws, version: ${awsVersion}, h1: ${awsH1}, image: ${awsImage}}
  # The endpoints are the fake AWS's; on AWS the first three of each list are all that is needed.
  cloud:
    tokenAudience: sts.amazonaws.com
    plan:
      - {name: AWS_REGION, value: eu-central-1}
      - {name: AWS_ROLE_ARN, value: "arn:aws:iam::123456789012:role/shop-plan"}
      - {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: /var/run/holdpoint-cloud/token}
      - {name: AWS_ENDPOINT_URL, value: ${awsEndpoint}}
      - {name: AWS_ENDPOINT_URL_STS, value: ${awsEndpoint}}
    apply:
      - {name: AWS_REGION, value: eu-central-1}
      - {name: AWS_ROLE_ARN, value: "arn:aws:iam::123456789012:role/shop-apply"}
      - {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: /var/run/holdpoint-cloud/token}
      - {name: AWS_ENDPOINT_URL, value: ${awsEndpoint}}
      - {name: AWS_ENDPOINT_URL_STS, value: ${awsEndpoint}}
  stage: Production
  requesters:
    - system:serviceaccount:holdpoint-agents:claude
  accounts: {plan: shop, apply: shop}
  policies: [shop]
  permits: {provisioners: Deny, external: Deny}
  # What the fake AWS's credentials open is gone with it; on AWS leave credentialSeconds at the role's session time.
  limits: {planSeconds: 600, applySeconds: 1800, startSeconds: 180, credentialSeconds: 40, engineMemoryMiB: 2048}

# Written by `holdpoint init`. After an edit, `holdpoint settings edit` raises the version and signs it again.
# Needs credential aws: Set cloud: a read-only role for plans and a role for applies.
# The repository pins no engine version, so the stack uses the bundled OpenTofu. To keep Terraform, pass --engine terraform@VERSION.
apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureStack
metadata:
  name: prod
spec:
  signatures:
    - |
      -----BEGIN SSH SIGNATURE-----
      U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgNfv1ylKvuanld7MmHF+5CgTA++
      Uus1cMFE8aFctPtowAAAASaG9sZHBvaW50LXNldHRpbmdzAAAAAAAAAAZzaGE1MTIAAABT
      AAAAC3NzaC1lZDI1NTE5AAAAQLPlBAOOSfMF47iPfX96VTxMek6HSa1dXR6WNnbdesU8/S
      MVMr03VVBFTgD7+8NffqPwuI8fOidyYp2iuoPoOQE=
      -----END SSH SIGNATURE-----
  version: 1
  repository: infra
  path: prod
  engine:
    name: OpenTofu
  providers:
  - source: hashicorp/aws
  stage: Production
  requesters:
  - "system:serviceaccount:holdpoint-agents:*"
  policies:
  - production
  providerDownloads:
    hosts:
    - registry.opentofu.org
    - github.com
    - "*.githubusercontent.com"
  forgeReviews: Count
  triggers:
  - PullRequest
  capabilities:
    baseline: db6b6f2bc8f701c204357580ec720e9143a0669b

apiVersion: holdpoint.dev/v1alpha1
kind: ChangePolicy
metadata:
  name: shop
spec:
  version: 1
  edition: 3
  tiers:
    - {tier: None, approvals: 0, signedTags: 0, touch: NotRequired}
    - {tier: Low, approvals: 1, signedTags: 1, touch: NotRequired}
    - {tier: Normal, approvals: 2, signedTags: 2, touch: NotRequired}
    - {tier: High, approvals: 2, signedTags: 2, touch: NotRequired}
    - {tier: Critical, approvals: 2, signedTags: 2, touch: Required}
  massDestroy: {count: 5, percent: 20}
  roundHours: 72
  # Nothing is applied by another Holdpoint than the one that people signed for: docs/security/release-pinning.md
  releases:
    - image: ${image}
      rules: ${rules}

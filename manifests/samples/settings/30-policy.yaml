# How many people decide. What is not said has the strict value.
apiVersion: holdpoint.dev/v1alpha1
kind: ChangePolicy
metadata: {name: production}
spec:
  version: 1
  tiers:
  - {tier: None, approvals: 0, signedTags: 0, touch: NotRequired}
  - {tier: Low, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: Normal, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: High, approvals: 2, signedTags: 2, touch: NotRequired}
  # Needs a key on a FIDO2 device on the roster.
  - {tier: Critical, approvals: 2, signedTags: 2, touch: Required}
  massDestroy: {count: 5, percent: 20}
  # An undecided plan is worth nothing after three days.
  roundHours: 72

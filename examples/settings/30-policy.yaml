apiVersion: holdpoint.dev/v1alpha1
kind: ChangePolicy
metadata:
  name: shop
spec:
  version: 1
  # The behaviour of this release (docs/policy/policies-and-guards.md#editions).
  edition: 3
  # Without tiers the defaults apply: one approval for tiers low and normal; two for tier high, one of them a signed tag.
  releases:
    - image: ${image}
      rules: ${rules}
  # Holdpoint knows what aws_db_instance and the like store. It must be told about the stand-ins.
  catalog:
    - {address: module.database.terraform_data.postgres, holds: Data, protections: [input.deletion_protection]}
    - {address: "module.*.terraform_data.deployment", holds: Compute}

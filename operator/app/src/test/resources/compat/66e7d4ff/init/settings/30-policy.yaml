# The approvals that each tier requires on production stacks (docs/policies.md).
apiVersion: holdpoint.dev/v1alpha1
kind: ChangePolicy
metadata: {name: production}
spec:
  signatures:
    - |
      -----BEGIN SSH SIGNATURE-----
      U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgNfv1ylKvuanld7MmHF+5CgTA++
      Uus1cMFE8aFctPtowAAAASaG9sZHBvaW50LXNldHRpbmdzAAAAAAAAAAZzaGE1MTIAAABT
      AAAAC3NzaC1lZDI1NTE5AAAAQBZaJ4l5c/1p5LbmbYHeeNTlFMK5qv7A4i7wQ2331bDQIp
      IHP6vUXCoVnxGGM5LKyVYdiX2vNKH8Os3ZydBDegU=
      -----END SSH SIGNATURE-----
  version: 1
  tiers:
  - {tier: Low, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: Normal, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: High, approvals: 1, signedTags: 1, touch: NotRequired}
  # touch: Required demands an approval by a FIDO2 key with a PIN (ssh-keygen -t ed25519-sk -O verify-required).
  - {tier: Critical, approvals: 1, signedTags: 1, touch: NotRequired}
  # Deletes old state versions from etcd; final ones only if they have a copy off the cluster (docs/state-versions.md).
  stateRetention: {keepVersions: 20, keepDays: 90, keepIntermediateHours: 24}
---
# The same for staging and development stacks, with auto-approval rules (docs/standing-rules.md).
apiVersion: holdpoint.dev/v1alpha1
kind: ChangePolicy
metadata: {name: non-production}
spec:
  signatures:
    - |
      -----BEGIN SSH SIGNATURE-----
      U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgNfv1ylKvuanld7MmHF+5CgTA++
      Uus1cMFE8aFctPtowAAAASaG9sZHBvaW50LXNldHRpbmdzAAAAAAAAAAZzaGE1MTIAAABT
      AAAAC3NzaC1lZDI1NTE5AAAAQI8v33z9ngRmBDoOzL7g7lXOde49W0gULafZIfCbdlgl9u
      DkE8tEgHnihVZYQoH0JECaqVV2sCRIYETcJMR8PgA=
      -----END SSH SIGNATURE-----
  version: 1
  tiers:
  - {tier: Low, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: Normal, approvals: 1, signedTags: 0, touch: NotRequired}
  - {tier: High, approvals: 1, signedTags: 1, touch: NotRequired}
  # touch: Required demands an approval by a FIDO2 key with a PIN (ssh-keygen -t ed25519-sk -O verify-required).
  - {tier: Critical, approvals: 1, signedTags: 1, touch: NotRequired}
  # Deletes old state versions from etcd; final ones only if they have a copy off the cluster (docs/state-versions.md).
  stateRetention: {keepVersions: 20, keepDays: 90, keepIntermediateHours: 24}
  # Changes that only edit tags or labels of these types are applied without approval. Remove a rule if your IAM policies,
  # backups or schedulers select resources by tag. The rules expire; renew them by signing a later date.
  standing:
  - name: aws-tags
    until: "2027-03-29T00:00:00Z"
    types: [aws_instance, aws_launch_template, aws_ecs_cluster, aws_ecs_service, aws_lambda_function, aws_lb, aws_lb_target_group,
      aws_vpc, aws_subnet, aws_route_table, aws_internet_gateway, aws_nat_gateway, aws_eip, aws_security_group, aws_cloudwatch_metric_alarm]
    effects: [Update]
    attributes: [tags, tags_all]
    atMost: 10
    uses: 50
  - name: azure-tags
    until: "2027-03-29T00:00:00Z"
    types: [azurerm_virtual_network, azurerm_network_security_group, azurerm_public_ip, azurerm_lb, azurerm_service_plan,
      azurerm_linux_web_app, azurerm_container_app]
    effects: [Update]
    attributes: [tags]
    atMost: 10
    uses: 50
  - name: google-labels
    until: "2027-03-29T00:00:00Z"
    types: [google_compute_instance, google_compute_address, google_compute_global_address, google_cloud_run_v2_service,
      google_cloudfunctions2_function]
    effects: [Update]
    attributes: [labels, terraform_labels, effective_labels]
    atMost: 10
    uses: 50

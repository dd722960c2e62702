# A plan that destroys or replaces a guarded resource is refused until the guard is lifted for it (docs/policies.md).
apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata:
  name: prod-data
spec:
  signatures:
    - |
      -----BEGIN SSH SIGNATURE-----
      U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgNfv1ylKvuanld7MmHF+5CgTA++
      Uus1cMFE8aFctPtowAAAASaG9sZHBvaW50LXNldHRpbmdzAAAAAAAAAAZzaGE1MTIAAABT
      AAAAC3NzaC1lZDI1NTE5AAAAQLwNhcGlwnlQCFmaWkQKAIT5UZfsDbH5WPrlAibG7Ow7CU
      5uXzwrZ4lFrTaqNZnWAAttelzyk1MNZwHFphS3QA8=
      -----END SSH SIGNATURE-----
  version: 1
  stack: prod
  types:
  - aws_s3_bucket
  reason: "These resources store data."

# What no change destroys, whoever approves it, until two people lift the guard for it: docs/operate/two-person-operations.md.
apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata: {name: shop-data}
spec:
  version: 1
  stack: shop
  addresses: [aws_db_instance.orders, aws_s3_bucket.uploads]
  reason: customers' orders and pictures live here

apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata:
  name: shop-data
spec:
  version: 1
  stack: shop
  addresses:
    - aws_db_instance.database
    - aws_s3_bucket.uploads
  reason: customers' orders and pictures live here

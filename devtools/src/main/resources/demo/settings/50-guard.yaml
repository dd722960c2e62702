apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata:
  name: shop-data
spec:
  version: 1
  stack: shop
  addresses:
    - terraform_data.database
    - terraform_data.uploads
  reason: customers' orders and pictures live here

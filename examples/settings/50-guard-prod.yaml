apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata:
  name: prod-database
spec:
  version: 1
  stack: prod
  addresses: [module.database.terraform_data.postgres]
  reason: It stores the customers' orders.

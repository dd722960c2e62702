apiVersion: holdpoint.dev/v1alpha1
kind: DeletionGuard
metadata:
  name: orders-data
spec:
  version: 1
  stack: orders
  addresses: [postgresql_database.orders]
  reason: It stores the customers' orders.

apiVersion: holdpoint.dev/v1alpha1
kind: ChangeRepository
metadata:
  name: infra
spec:
  version: 1
  url: ${gitUrl}
  caBundle: ${ca}
  baseBranch: main
  operatorKey: ${operatorKey}
  attestorKey: ${attestorKey}

# The repository, and the public keys with which the operator and the attestor sign.
apiVersion: holdpoint.dev/v1alpha1
kind: ChangeRepository
metadata:
  name: infra
spec:
  signatures:
    - |
      -----BEGIN SSH SIGNATURE-----
      U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgNfv1ylKvuanld7MmHF+5CgTA++
      Uus1cMFE8aFctPtowAAAASaG9sZHBvaW50LXNldHRpbmdzAAAAAAAAAAZzaGE1MTIAAABT
      AAAAC3NzaC1lZDI1NTE5AAAAQE5vy5QUW9UDEpOesA3YJhWTYD1qjb4aMCkIA07ZCf8XL+
      lyem4laa7kBzXYWxIZlX+4RUpfvq1AMU2NGiyYiQQ=
      -----END SSH SIGNATURE-----
  version: 1
  url: "https://127.0.0.1:45171/shop/platform/infra.git"
  caBundle: |
    -----BEGIN CERTIFICATE-----
    MIIBXjCCAQSgAwIBAgIQFWb/9jaDT6++9RweK9hVmzAKBggqhkjOPQQDAjAdMRsw
    GQYDVQQDDBJob2xkcG9pbnQtbG9jYWwtY2EwHhcNMjYxMjI5MDQ1MDIzWhcNMjcx
    MjI5MDQ1NTIzWjAdMRswGQYDVQQDDBJob2xkcG9pbnQtbG9jYWwtY2EwWTATBgcq
    hkjOPQIBBggqhkjOPQMBBwNCAAREdDGVQcAUVv+6R7Z2S6zem78WyMm8Sc6hCFmS
    QdCYYqqPt5TsnXz6NfbirzWMl2skujwjlyBgmJJGjZzfhIZboyYwJDASBgNVHRMB
    Af8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwIBBjAKBggqhkjOPQQDAgNIADBFAiEA
    hLT2xVUQK9v9IWDfJsI8b2fg2zWwE/hTlhIPrRj3uk4CIAgcVqUyGbM6Ju28KGaf
    IS+2cfO4EOCDqI7Wa4rf5Vqq
    -----END CERTIFICATE-----
  baseBranch: main
  operatorKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINLqsyE34dFl/Nb/vF03kY9Oe22GLiZBAiM/k+yWlUrO operator"
  attestorKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBbI3RrSpVUtg+JU9MHUUADluou3yl5unh6y7hlGUEvX attestor"
  forge:
    type: GitLab

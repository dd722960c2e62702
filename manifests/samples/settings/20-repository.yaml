# Where the configuration is. The two keys are the .pub files of docs/install/install-by-hand.md, step 4.
apiVersion: holdpoint.dev/v1alpha1
kind: ChangeRepository
metadata: {name: infra}
spec:
  version: 1
  url: https://git.example.com/platform/infra.git
  # With ssh://HOST/PATH also the host's own key, from docs/install/install-by-hand.md, step 5:
  # hostKey: "ssh-ed25519 AAAA…"
  baseBranch: main
  operatorKey: "ssh-ed25519 AAAA… operator"
  attestorKey: "ssh-ed25519 AAAA… attestor"

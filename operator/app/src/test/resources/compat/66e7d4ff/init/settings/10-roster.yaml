# The people who may approve, and the agents that they are responsible for.
# solo lets one person approve their own and their agents' changes (docs/solo.md).
apiVersion: holdpoint.dev/v1alpha1
kind: ApproverRoster
metadata:
  name: people
spec:
  signatures:
    - |
      -----BEGIN SSH SIGNATURE-----
      U1NIU0lHAAAAAQAAADMAAAALc3NoLWVkMjU1MTkAAAAgNfv1ylKvuanld7MmHF+5CgTA++
      Uus1cMFE8aFctPtowAAAASaG9sZHBvaW50LXNldHRpbmdzAAAAAAAAAAZzaGE1MTIAAABT
      AAAAC3NzaC1lZDI1NTE5AAAAQKCRaItfvkZjzdji1LKXbbFs4cTlER0p+WwyWqFGNtzcCD
      dUhao3Ql2J+69Il48ghISUuzZ1RjreuOwWI9VCFAo=
      -----END SSH SIGNATURE-----
  version: 1
  profile: Evaluation
  people:
  - name: ada
    fullName: ada
    emails:
    - "1004-ada@users.noreply.127.0.0.1"
    keys:
    - publicKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDX79cpSr7mp5XezJhxfuQoEwPvlLrNXDBRPGhXLT7aM"
      added: "2026-12-29T04:55:31Z"
    forgeAccounts:
    - forge: "127.0.0.1:45171"
      id: 1004
  agents:
  - account: "system:serviceaccount:holdpoint-agents:agent"
    owners:
    - ada
  settingsSigners:
  - ada
  solo: true

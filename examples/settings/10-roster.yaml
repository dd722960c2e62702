apiVersion: holdpoint.dev/v1alpha1
kind: ApproverRoster
metadata:
  name: people
spec:
  version: 1
  profile: Evaluation
  people:
    - name: ada
      emails: [ada@shop.example]
      keys: [{publicKey: ${ada}, added: ${added}}]
      forgeAccounts: [{forge: ${forge}, id: ${adaId}}]
    # Ben only reviews on the forge, so he needs no SSH key.
    - name: ben
      emails: [ben@shop.example]
      forgeAccounts: [{forge: ${forge}, id: ${benId}}]
    - name: cleo
      emails: [cleo@shop.example]
      accounts: [cleo]
      keys: [{publicKey: ${cleo}, added: ${added}}]
      forgeAccounts: [{forge: ${forge}, id: ${cleoId}}]
  agents:
    - account: system:serviceaccount:holdpoint-agents:claude
      owners: [cleo]
      emails: [claude@agents.shop.example]
  settingsSigners: [ada, cleo]

apiVersion: holdpoint.dev/v1alpha1
kind: ApproverRoster
metadata:
  name: people
spec:
  version: 1
  profile: Evaluation
  people:
    - name: ada
      fullName: Ada, platform
      emails: [ada@shop.example]
      keys:
        - publicKey: ${ada}
          added: ${added}
    - name: ben
      fullName: Ben, platform
      emails: [ben@shop.example]
      keys:
        - publicKey: ${ben}
          added: ${added}
    - name: cleo
      fullName: Cleo, who owns the agent
      emails: [cleo@shop.example]
      keys:
        - publicKey: ${cleo}
          added: ${added}
  agents:
    - account: system:serviceaccount:holdpoint-agents:claude
      owners: [cleo]
      emails: [claude@agents.shop.example]
  settingsSigners: [ada, ben]

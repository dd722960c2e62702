{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: approverrosters.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: ApproverRoster
    plural: approverrosters
    shortNames:
    - roster
    singular: approverroster
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.profile
      name: Profile
      type: string
    - jsonPath: .status.inForce
      name: In force
      type: string
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              agents:
                description: The agents and their owners.
                items:
                  properties:
                    account:
                      description: The agent's Kubernetes user name.
                      maxLength: 253
                      type: string
                    emails:
                      description: Email addresses in the agent's commits.
                      items:
                        maxLength: 320
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    forgeAccounts:
                      description: The accounts with which the agent opens pull requests.
                      items:
                        properties:
                          forge:
                            description: "The forge's address without https://, such as git.example.com."
                            maxLength: 253
                            pattern: "^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-A-Za-z0-9._~]+)*$"
                            type: string
                          id:
                            description: The account's numeric id on that forge.
                            minimum: 1.0
                            type: integer
                        required:
                        - forge
                        - id
                        type: object
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    owners:
                      description: "People on this roster who are responsible for the agent. They cannot approve its changes, unless the roster is solo."
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - account
                  - owners
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              people:
                description: The people who may approve.
                items:
                  properties:
                    accounts:
                      description: This person's Kubernetes user names.
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    emails:
                      description: Email addresses in this person's commits.
                      items:
                        maxLength: 320
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    forgeAccounts:
                      description: "Accounts whose pull request reviews count, on stacks with forgeReviews: Count."
                      items:
                        properties:
                          forge:
                            description: "The forge's address without https://, such as git.example.com."
                            maxLength: 253
                            pattern: "^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-A-Za-z0-9._~]+)*$"
                            type: string
                          id:
                            description: The account's numeric id on that forge.
                            minimum: 1.0
                            type: integer
                        required:
                        - forge
                        - id
                        type: object
                      maxItems: 8
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    fullName:
                      description: Display name.
                      maxLength: 200
                      type: string
                    keys:
                      description: SSH keys for signed tags and settings. A person who only reviews on a forge needs none.
                      items:
                        properties:
                          added:
                            description: "When the key was added, in RFC 3339. It counts from then on, and at tier critical 24 hours later."
                            maxLength: 40
                            type: string
                          publicKey:
                            description: "An OpenSSH public key line, without options."
                            maxLength: 2048
                            type: string
                        required:
                        - added
                        - publicKey
                        type: object
                      maxItems: 8
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    maxTier:
                      description: "The highest tier that this person may approve. Default: Critical."
                      enum:
                      - Critical
                      - High
                      - Low
                      - None
                      - Normal
                      type: string
                    name:
                      description: "Short name, used in tag names."
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    stacks:
                      description: "Stacks whose changes this person may approve; all when absent, none when empty."
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - name
                  type: object
                maxItems: 256
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              profile:
                description: Standard requires two signatures on settings; Evaluation requires one.
                enum:
                - Evaluation
                - Standard
                type: string
              rosterPin:
                description: "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it."
                maxLength: 64
                type: string
              settingsQuorum:
                description: Overrides the profile's number of signatures for a kind of settings.
                items:
                  properties:
                    kind:
                      description: "A kind of settings, such as ChangePolicy."
                      maxLength: 63
                      type: string
                    signatures:
                      description: Number of signatures that this kind requires.
                      maximum: 16.0
                      minimum: 1.0
                      type: integer
                  required:
                  - kind
                  - signatures
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              settingsSigners:
                description: Names of the people who may sign settings.
                items:
                  maxLength: 63
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              signatures:
                description: SSH signatures over these settings. Add one with holdpoint settings sign.
                items:
                  maxLength: 4096
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              solo:
                description: "Lets the only person on the roster approve alone, including changes that they or their agents requested. Requires exactly one person and profile Evaluation."
                type: boolean
              version:
                description: Version of these settings. Raise it by one with every edit.
                maximum: 1.0E9
                minimum: 1.0
                type: integer
            required:
            - people
            - profile
            - settingsSigners
            - version
            type: object
            description: The definition of this ApproverRoster.
            x-kubernetes-validations:
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && has(self.agents) == has(oldSelf.agents) && (!has(self.agents) || self.agents == oldSelf.agents) && self.people == oldSelf.people && self.profile == oldSelf.profile && has(self.rosterPin) == has(oldSelf.rosterPin) && (!has(self.rosterPin) || self.rosterPin == oldSelf.rosterPin) && has(self.settingsQuorum) == has(oldSelf.settingsQuorum) && (!has(self.settingsQuorum) || self.settingsQuorum == oldSelf.settingsQuorum) && self.settingsSigners == oldSelf.settingsSigners && has(self.solo) == has(oldSelf.solo) && (!has(self.solo) || self.solo == oldSelf.solo))
              message: "holdpoint/S1: raise spec.version by one with every edit; within a version only signatures may change"
              reason: FieldValueForbidden
          status:
            properties:
              check:
                description: "On an InfrastructureStack only: the latest result of holdpoint doctor --stack."
                properties:
                  checkedAt:
                    description: "When the check ended, in RFC 3339."
                    maxLength: 40
                    type: string
                  request:
                    description: The value of the annotation holdpoint.dev/check-requested that this answers.
                    maxLength: 64
                    type: string
                  results:
                    description: One entry for each test.
                    items:
                      properties:
                        message:
                          description: "What was tried, and what happened."
                          maxLength: 1024
                          type: string
                        outcome:
                          description: "Unprotected means that changes work, with less protection."
                          enum:
                          - Failed
                          - Passed
                          - Unprotected
                          - Warning
                          type: string
                        remedy:
                          description: "What to do, unless the test passed."
                          maxLength: 1024
                          type: string
                        test:
                          description: Set to backend on the test that plans cannot read the state object of spec.backend.
                          maxLength: 32
                          type: string
                      required:
                      - message
                      - outcome
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  stateObject:
                    description: "The state object of spec.backend at the time of the check, as s3://BUCKET/KEY."
                    maxLength: 2048
                    type: string
                  version:
                    description: The version of the stack that was checked.
                    type: integer
                required:
                - checkedAt
                - request
                - results
                type: object
              conditions:
                description: Conditions that follow kstatus. Ready means that the settings are in force.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      maxLength: 40
                      description: "When the status last changed, in RFC 3339 format."
                    message:
                      type: string
                      maxLength: 32768
                      description: "An explanation of the status, for people."
                    observedGeneration:
                      type: integer
                      description: The metadata.generation for which the condition was set.
                    reason:
                      type: string
                      maxLength: 1024
                      description: "The cause of the status, as an identifier for programs."
                    status:
                      type: string
                      maxLength: 7
                      description: "True, False or Unknown."
                    type:
                      type: string
                      maxLength: 316
                      description: "The name of the condition, unique in this list."
                  type: object
                  required:
                  - type
                  - status
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              drift:
                description: "On an InfrastructureStack with spec.drift only: the latest drift check."
                properties:
                  checkedAt:
                    description: "When the latest check ended, in RFC 3339 format."
                    maxLength: 32
                    type: string
                  failures:
                    description: How many checks in a row have failed.
                    type: integer
                  issue:
                    description: The issue on the forge.
                    properties:
                      number:
                        description: The issue's number; absent if there never was one.
                        type: integer
                      open:
                        description: Whether Holdpoint left the issue open.
                        type: boolean
                      pending:
                        description: True until the forge shows the latest check.
                        type: boolean
                      problem:
                        description: Why the issue could not be written. Holdpoint retries.
                        maxLength: 1024
                        type: string
                      url:
                        description: The issue's web page.
                        maxLength: 1024
                        type: string
                    type: object
                  observedGeneration:
                    description: The generation that was checked.
                    type: integer
                  order:
                    description: The stack's last order at that time.
                    type: integer
                  report:
                    description: The findings of the latest check that did not fail.
                    properties:
                      checkedAt:
                        description: "The time of the check, in RFC 3339 format."
                        maxLength: 32
                        type: string
                      commit:
                        description: "The commit that was planned: the one last applied to the stack."
                        maxLength: 64
                        type: string
                      counts:
                        description: What an apply would do to all of them.
                        properties:
                          create:
                            description: Resources to create.
                            minimum: 0.0
                            type: integer
                          delete:
                            description: Resources to destroy.
                            minimum: 0.0
                            type: integer
                          forget:
                            description: Resources to remove from the state without destroying them.
                            minimum: 0.0
                            type: integer
                          imports:
                            description: Resources to import.
                            minimum: 0.0
                            type: integer
                          move:
                            description: Resources that get another address.
                            minimum: 0.0
                            type: integer
                          noop:
                            description: Unchanged resources.
                            minimum: 0.0
                            type: integer
                          read:
                            description: Data sources to read during the apply.
                            minimum: 0.0
                            type: integer
                          replace:
                            description: Resources to replace.
                            minimum: 0.0
                            type: integer
                          update:
                            description: Resources to update in place.
                            minimum: 0.0
                            type: integer
                        type: object
                      outsideWrites:
                        description: "The outside writes and take-ins since that commit was applied, in words. The commit lacks their edits."
                        maxLength: 1000
                        type: string
                      resources:
                        description: "The first 50 of them, those changed outside Holdpoint first."
                        items:
                          properties:
                            action:
                              description: "What an apply would do, such as update, create or replace."
                              maxLength: 16
                              type: string
                            address:
                              description: "The resource's address, redacted as in a review."
                              maxLength: 256
                              type: string
                            cause:
                              description: "ChangedOutside or DeletedOutside if the refresh found that. Other if the desired values changed, for example through a variable, a data source or another resource."
                              enum:
                              - ChangedOutside
                              - DeletedOutside
                              - Other
                              type: string
                          type: object
                        maxItems: 50
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: The number of resources that differ.
                        type: integer
                      unappliedCommits:
                        description: Later commits of the base branch that change the stack's inputs. They are not drift.
                        type: integer
                    type: object
                  result:
                    description: The result of the latest check.
                    enum:
                    - Clean
                    - Drifted
                    - Failed
                    - NeverApplied
                    type: string
                type: object
              endingRules:
                description: "On a ChangePolicy only: the auto-approval rules that have ended, or will within a week or ten uses."
                items:
                  properties:
                    ended:
                      description: Whether the rule has expired or is used up.
                      type: boolean
                    message:
                      description: "The time and the uses that are left, for people."
                      maxLength: 256
                      type: string
                    name:
                      description: Name of the rule.
                      maxLength: 63
                      type: string
                    until:
                      description: "When the rule expires, in RFC 3339."
                      maxLength: 40
                      type: string
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              forgeAudits:
                description: "On a ChangeRepository only: the latest check of each forge account and of the branch protection. Shown by holdpoint doctor."
                items:
                  properties:
                    account:
                      description: "The account: operator, attestor or reader."
                      maxLength: 16
                      type: string
                    bypassesSignatures:
                      description: True if the operator may bypass the base branch's rule for signed commits.
                      type: boolean
                    checkedAt:
                      description: "The time of the check, in RFC 3339 format."
                      maxLength: 32
                      type: string
                    observedGeneration:
                      description: The generation that was checked.
                      type: integer
                    problems:
                      description: The settings to change; empty when there are none.
                      items:
                        properties:
                          beforeProduction:
                            description: "True if changes work despite this fatal problem, with less protection."
                            type: boolean
                          blocksMerge:
                            description: True if the forge would refuse the merge of an applied change because of this problem.
                            type: boolean
                          fatal:
                            description: True if doctor --strict fails because of this problem; false for a warning.
                            type: boolean
                          message:
                            description: The problem.
                            maxLength: 1024
                            type: string
                          remedy:
                            description: The steps that fix the problem.
                            maxLength: 1024
                            type: string
                        type: object
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                    requiredChecks:
                      description: "For the operator: the checks that the base branch requires, apart from Holdpoint's own."
                      items:
                        maxLength: 1024
                        type: string
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                  type: object
                maxItems: 3
                type: array
                x-kubernetes-list-type: atomic
              inForce:
                description: The version that is in force.
                type: integer
              message:
                description: "Whether these settings are in force, or what is missing."
                maxLength: 2048
                type: string
              notifications:
                description: "On a ChangeRepository only: whether the operator can reach the notification webhook."
                properties:
                  problem:
                    description: Why the last message was not delivered; absent if it was.
                    maxLength: 1024
                    type: string
                  test:
                    description: Identifies the last test message that the operator tried to send.
                    maxLength: 64
                    type: string
                type: object
              notified:
                description: "The notifications that were sent about it, so that none is repeated."
                items:
                  maxLength: 64
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: The generation that this status describes.
                type: integer
              reason:
                description: "Why these settings are not ready: NoStateYet, StateLost, LedgerStopped, Unreadable, NotSigned, Blocked or Invalid."
                maxLength: 64
                type: string
              undelivered:
                description: "On a ChangeRepository only: the settings in settingsPath that are merged and not in force. Written by the attestor."
                items:
                  properties:
                    fingerprint:
                      description: "For a signed version that waits 24 hours: its fingerprint."
                      maxLength: 64
                      type: string
                    message:
                      description: "The document or file, and why it is not in force."
                      maxLength: 1000
                      type: string
                    until:
                      description: "The end of that wait, in RFC 3339."
                      maxLength: 32
                      type: string
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
            type: object
            description: The observed state of this ApproverRoster. Written by Holdpoint.
        type: object
        description: "The signed list of the people who may approve, with their keys and forge accounts."
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

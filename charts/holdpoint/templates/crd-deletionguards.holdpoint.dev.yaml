{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: deletionguards.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: DeletionGuard
    plural: deletionguards
    shortNames:
    - dguard
    singular: deletionguard
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.stack
      name: Stack
      type: string
    - jsonPath: .status.covered
      name: Covered
      type: string
    - jsonPath: .status.inForce
      name: In force
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              addresses:
                description: "Guarded addresses, exact or with *. An address without instance keys covers all its instances."
                items:
                  maxLength: 512
                  type: string
                maxItems: 256
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              holds:
                description: Guards resources by what the catalog says they contain. Data also covers unknown types.
                items:
                  enum:
                  - Actor
                  - Compute
                  - Data
                  - Identity
                  - Keys
                  - Network
                  - Nothing
                  - Routing
                  - Secrets
                  type: string
                maxItems: 9
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              lifts:
                description: "Temporary exemptions, for changes that are opened after this version came into force."
                items:
                  properties:
                    address:
                      description: "The exact address in the state, with instance keys. Wildcards are not expanded."
                      maxLength: 512
                      minLength: 1
                      type: string
                    attributes:
                      description: "The only attributes that Unprotect and DeleteData apply to, as `status.plan.lifts` of the refused change names them. Without this, they apply to all attributes in edition 1, and to none in edition 2."
                      items:
                        maxLength: 256
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    backup:
                      description: "A tested backup. Required to destroy a resource that contains data, keys or secrets, unless `dataNotNeeded` is set."
                      properties:
                        copy:
                          description: "Where the backup is, such as the ARN of a snapshot or the URL of a dump."
                          maxLength: 512
                          minLength: 3
                          pattern: "^[A-Za-z0-9][A-Za-z0-9._:/@+=,#?&%~-]*$"
                          type: string
                        restored:
                          description: "When the backup was restored as a test, in RFC 3339."
                          maxLength: 20
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$"
                          type: string
                        taken:
                          description: "When the backup was taken, in RFC 3339. It counts for three days."
                          maxLength: 20
                          pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$"
                          type: string
                      required:
                      - copy
                      - restored
                      - taken
                      type: object
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: a backup cannot be restored before it was taken; correct taken or restored"
                        rule: timestamp(self.taken) <= timestamp(self.restored)
                        reason: FieldValueForbidden
                    dataNotNeeded:
                      description: "States that no backup exists, and why the data is not needed. Requires `effects`, `resource` and the policy option `maintenance`."
                      maxLength: 200
                      minLength: 1
                      type: string
                    effects:
                      description: "The only effects that the lift allows. With this and `resource`, the lift serves one apply. Destroy includes a replacement."
                      items:
                        enum:
                        - DeleteData
                        - Destroy
                        - Forget
                        - Import
                        - Move
                        - Unprotect
                        type: string
                      maxItems: 6
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    resource:
                      description: "The only resource that the lift applies to, as `status.plan.lifts` of the refused change names it."
                      maxLength: 1024
                      minLength: 1
                      type: string
                    until:
                      description: "End of the lift, in RFC 3339. It ends seven days after this version came into force at the latest."
                      maxLength: 20
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$"
                      type: string
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: a lift's until must be a valid time; give one in the future"
                        rule: timestamp(self).getFullYear() >= 2026
                        reason: FieldValueForbidden
                  required:
                  - address
                  - until
                  type: object
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              reason:
                description: Why these resources are guarded.
                maxLength: 1024
                type: string
              rosterPin:
                description: "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it."
                maxLength: 64
                type: string
              signatures:
                description: SSH signatures over these settings. Add one with holdpoint settings sign.
                items:
                  maxLength: 4096
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              stack:
                description: Name of the guarded stack. Immutable.
                maxLength: 63
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
                x-kubernetes-validations:
                - message: "holdpoint/S1: a guard's stack cannot be changed; create another guard for the other stack"
                  rule: self == oldSelf
                  reason: FieldValueForbidden
              types:
                description: "Guarded resource types, exact or with *, as in aws_db_*."
                items:
                  maxLength: 128
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              version:
                description: Version of these settings. Raise it by one with every edit.
                maximum: 1.0E9
                minimum: 1.0
                type: integer
            required:
            - stack
            - version
            type: object
            x-kubernetes-validations:
            - message: "holdpoint/S1: a guard must say which resources it covers; set addresses, types or holds"
              rule: has(self.addresses) || has(self.types) || has(self.holds)
              reason: FieldValueForbidden
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && has(self.addresses) == has(oldSelf.addresses) && (!has(self.addresses) || self.addresses == oldSelf.addresses) && has(self.holds) == has(oldSelf.holds) && (!has(self.holds) || self.holds == oldSelf.holds) && has(self.lifts) == has(oldSelf.lifts) && (!has(self.lifts) || self.lifts == oldSelf.lifts) && has(self.reason) == has(oldSelf.reason) && (!has(self.reason) || self.reason == oldSelf.reason) && has(self.rosterPin) == has(oldSelf.rosterPin) && (!has(self.rosterPin) || self.rosterPin == oldSelf.rosterPin) && self.stack == oldSelf.stack && has(self.types) == has(oldSelf.types) && (!has(self.types) || self.types == oldSelf.types))
              message: "holdpoint/S1: raise spec.version by one with every edit; within a version only signatures may change"
              reason: FieldValueForbidden
            description: The definition of this DeletionGuard.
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
              covered:
                description: Number of resources in the current state that the guard covers.
                type: integer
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
              lifted:
                description: Covered resources for which the guard is currently lifted.
                items:
                  maxLength: 512
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: "Whether these settings are in force, or what is missing."
                maxLength: 2048
                type: string
              missing:
                description: "Entries of addresses, types and holds that match nothing in the current state."
                items:
                  maxLength: 512
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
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
            description: The observed state of this DeletionGuard. Written by Holdpoint.
        type: object
        description: Signed settings that make Holdpoint refuse plans that destroy or unprotect the listed resources.
        required:
        - spec
    selectableFields:
    - jsonPath: .spec.stack
    served: true
    storage: true
    subresources:
      status: {}

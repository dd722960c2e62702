{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: changepolicies.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: ChangePolicy
    plural: changepolicies
    shortNames:
    - chpol
    singular: changepolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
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
              catalog:
                description: Additional or stricter entries for the catalog of resource types.
                items:
                  properties:
                    address:
                      description: "Exact address, or a pattern with * within one name."
                      maxLength: 512
                      type: string
                    holds:
                      description: What the resource contains.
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
                    protections:
                      description: Paths of attributes that must stay true.
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                    routine:
                      description: "Paths of attributes whose update keeps the data, with everything below them. Silences only the finding guarded-update."
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    type:
                      description: Resource type.
                      maxLength: 128
                      type: string
                  required:
                  - holds
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              edition:
                description: "Turns on the behaviour of newer releases that loosens a setting. A stack has the lowest edition of its policies. Default: 1. See docs/policy/policies-and-guards.md."
                maximum: 3.0
                minimum: 1.0
                type: integer
              freezes:
                description: "Periods in which nothing is applied, even within a window."
                items:
                  properties:
                    from:
                      description: "Start of the freeze, as in 2026-12-20T18:00:00+01:00."
                      maxLength: 25
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(Z|[+-]\\d{2}:\\d{2})$"
                      type: string
                    reason:
                      description: Shown on changes that wait for the freeze to end.
                      maxLength: 256
                      minLength: 1
                      type: string
                    until:
                      description: "The first moment after the freeze, in the same format."
                      maxLength: 25
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(Z|[+-]\\d{2}:\\d{2})$"
                      type: string
                  required:
                  - from
                  - reason
                  - until
                  type: object
                  x-kubernetes-validations:
                  - message: "holdpoint/S1: a freeze must end after it begins; set until to a time later than from"
                    rule: timestamp(self.from) < timestamp(self.until)
                    reason: FieldValueForbidden
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              keepApprovals:
                description: "Tiers at which approvals are kept when a change is planned again with the same edits and effects: Low, Normal or both."
                items:
                  enum:
                  - Low
                  - Normal
                  type: string
                maxItems: 2
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              maintenance:
                description: "Lets people approve harmless moves and imports, large removals and repairs, and lift a guard without a backup. Every policy of the stack must have it. Default: true from edition 2. See docs/changes/remove-move-and-repair.md."
                type: boolean
              massDestroy:
                description: Limits on how much one plan may destroy.
                properties:
                  count:
                    description: "A plan that destroys more resources than this is refused. Default: 5."
                    maximum: 1000.0
                    minimum: 1.0
                    type: integer
                  minCount:
                    description: "The percentage applies only to plans that destroy at least this many resources. Default: 2 if percent is set, otherwise 3."
                    maximum: 1000.0
                    minimum: 1.0
                    type: integer
                  percent:
                    description: "A plan that destroys a larger share of the stack than this is refused. Default: 20."
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                type: object
              maxOpenChanges:
                description: "A new change is refused while its requester has this many open ones, on all stacks together. The lowest value that a policy of its stack states applies. Default: 50."
                maximum: 10000.0
                minimum: 1.0
                type: integer
              releases:
                description: "If set, only these Holdpoint releases may apply changes. See docs/security/release-pinning.md."
                items:
                  properties:
                    image:
                      description: "Holdpoint's image, by digest."
                      maxLength: 512
                      pattern: "^[^@ ]+@sha256:[0-9a-f]{64}$"
                      type: string
                    rules:
                      description: "SHA-256 of the admission policies and CRDs, as holdpoint settings release prints it."
                      maxLength: 64
                      pattern: "^[0-9a-f]{64}$"
                      type: string
                  required:
                  - image
                  - rules
                  type: object
                maxItems: 4
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              rosterPin:
                description: "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it."
                maxLength: 64
                type: string
              roundHours:
                description: "Hours until an undecided round expires. Default: 72."
                maximum: 2160.0
                minimum: 1.0
                type: integer
              rules:
                description: "Custom rules, written in CEL."
                items:
                  properties:
                    message:
                      description: Text of the finding.
                      maxLength: 512
                      minLength: 1
                      type: string
                    name:
                      description: Name of the rule in findings and reviews.
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    outcome:
                      description: Ask requires approval; Refuse refuses the plan.
                      enum:
                      - Ask
                      - Refuse
                      type: string
                    remedy:
                      description: What to do instead.
                      maxLength: 512
                      minLength: 1
                      type: string
                    tier:
                      description: "Tier for the outcome Ask. Default: Normal."
                      enum:
                      - Critical
                      - High
                      - Low
                      - None
                      - Normal
                      type: string
                    types:
                      description: "Resource types that the rule applies to, exact or with *; all types when absent."
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    when:
                      description: A CEL expression that is true for resources that violate the rule. See docs/policy/custom-rules.md.
                      maxLength: 4096
                      minLength: 1
                      type: string
                  required:
                  - message
                  - name
                  - outcome
                  - when
                  type: object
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
              standing:
                description: Auto-approval rules. They do not override other policies or the stack's floor.
                items:
                  properties:
                    addresses:
                      description: "Exact addresses, or patterns with * and without instance keys; all addresses when absent."
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 32
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    atMost:
                      description: Maximum number of resources in one plan.
                      maximum: 20.0
                      minimum: 1.0
                      type: integer
                    attributes:
                      description: "The only attributes that an Update may change, including anything nested in them."
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 32
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    effects:
                      description: The effects that need no approval.
                      items:
                        enum:
                        - Create
                        - Update
                        type: string
                      maxItems: 2
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    name:
                      description: Name of the rule in reviews and the ledger.
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    types:
                      description: "Exact resource types. Types that contain data, keys, secrets or identities are never covered."
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: an auto-approval rule cannot use wildcards in types; list each type in full, without *"
                        rule: "self.all(type, type.matches('^[a-z][a-z0-9_]*$'))"
                        reason: FieldValueForbidden
                      x-kubernetes-list-type: atomic
                    until:
                      description: "End of the rule, in RFC 3339. It ends 90 days after it came into force at the latest."
                      maxLength: 20
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$"
                      type: string
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: an auto-approval rule's until must be a valid time; give one in the future"
                        rule: timestamp(self).getFullYear() >= 2026
                        reason: FieldValueForbidden
                    uses:
                      description: "Maximum number of plans per repository, until the rule is signed with another end."
                      maximum: 200.0
                      minimum: 1.0
                      type: integer
                  required:
                  - atMost
                  - effects
                  - name
                  - types
                  - until
                  - uses
                  type: object
                  x-kubernetes-validations:
                  - message: "holdpoint/S1: an auto-approval rule needs attributes with the effect Update, and cannot have them without it; set both or neither"
                    rule: "self.effects.exists(e, e == 'Update') == has(self.attributes)"
                    reason: FieldValueForbidden
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-validations:
                - message: "holdpoint/S1: two auto-approval rules have the same name; rename one"
                  rule: "self.all(one, self.exists_one(other, other.name == one.name))"
                  reason: FieldValueForbidden
                x-kubernetes-list-type: atomic
              stateRetention:
                description: "Deletes old state versions from the cluster. If no policy of a stack sets it, all are kept. See docs/operate/state-versions.md."
                properties:
                  keepDays:
                    description: Days for which a final version is kept after a later apply replaced it. One without a copy off the cluster is never deleted.
                    maximum: 3650.0
                    minimum: 0.0
                    type: integer
                  keepIntermediateHours:
                    description: Hours for which the versions that an apply stored before its last one are kept.
                    maximum: 87600.0
                    minimum: 0.0
                    type: integer
                  keepVersions:
                    description: "Number of final versions, the current one included, that are kept whatever their age."
                    maximum: 10000.0
                    minimum: 1.0
                    type: integer
                required:
                - keepDays
                - keepIntermediateHours
                - keepVersions
                type: object
              tiers:
                description: Required approvals per tier. Tiers that are not listed keep their default.
                items:
                  properties:
                    approvals:
                      description: Number of different people who must approve.
                      maximum: 16.0
                      minimum: 0.0
                      type: integer
                    signedTags:
                      description: Number of those approvals that must be signed tags. At least 1 for High and Critical.
                      maximum: 16.0
                      minimum: 0.0
                      type: integer
                    tier:
                      description: The tier that this entry configures.
                      enum:
                      - Critical
                      - High
                      - Low
                      - None
                      - Normal
                      type: string
                    touch:
                      description: Whether one approval must come from a FIDO2 key with touch and PIN.
                      enum:
                      - NotRequired
                      - Required
                      type: string
                  required:
                  - approvals
                  - tier
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              version:
                description: Version of these settings. Raise it by one with every edit.
                maximum: 1.0E9
                minimum: 1.0
                type: integer
              windows:
                description: Times when changes may be applied; any time when absent. Planning and review are not affected.
                items:
                  properties:
                    days:
                      description: Days on which the window opens; every day when absent.
                      items:
                        enum:
                        - Friday
                        - Monday
                        - Saturday
                        - Sunday
                        - Thursday
                        - Tuesday
                        - Wednesday
                        type: string
                      maxItems: 7
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    from:
                      description: "Opening time, as in 09:00."
                      maxLength: 5
                      pattern: "^([01]\\d|2[0-3]):[0-5]\\d$"
                      type: string
                    until:
                      description: "Closing time, as in 16:00. It is on the next day if it is not after from."
                      maxLength: 5
                      pattern: "^([01]\\d|2[0-3]):[0-5]\\d$"
                      type: string
                    zone:
                      description: "Time zone, such as Europe/Berlin or UTC."
                      maxLength: 64
                      pattern: "^[A-Z][A-Za-z0-9_+/-]*$"
                      type: string
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: this time zone is unknown; use a name such as Europe/Berlin, UTC or UTC+2"
                        rule: "self.matches('^(Z|(UTC|GMT|UT)([+-](0?[0-9]|1[0-8]))?)$') || timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0"
                        reason: FieldValueForbidden
                  required:
                  - from
                  - until
                  - zone
                  type: object
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
            required:
            - version
            type: object
            description: The definition of this ChangePolicy.
            x-kubernetes-validations:
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && has(self.catalog) == has(oldSelf.catalog) && (!has(self.catalog) || self.catalog == oldSelf.catalog) && has(self.edition) == has(oldSelf.edition) && (!has(self.edition) || self.edition == oldSelf.edition) && has(self.freezes) == has(oldSelf.freezes) && (!has(self.freezes) || self.freezes == oldSelf.freezes) && has(self.keepApprovals) == has(oldSelf.keepApprovals) && (!has(self.keepApprovals) || self.keepApprovals == oldSelf.keepApprovals) && has(self.maintenance) == has(oldSelf.maintenance) && (!has(self.maintenance) || self.maintenance == oldSelf.maintenance) && has(self.massDestroy) == has(oldSelf.massDestroy) && (!has(self.massDestroy) || self.massDestroy == oldSelf.massDestroy) && has(self.maxOpenChanges) == has(oldSelf.maxOpenChanges) && (!has(self.maxOpenChanges) || self.maxOpenChanges == oldSelf.maxOpenChanges) && has(self.releases) == has(oldSelf.releases) && (!has(self.releases) || self.releases == oldSelf.releases) && has(self.rosterPin) == has(oldSelf.rosterPin) && (!has(self.rosterPin) || self.rosterPin == oldSelf.rosterPin) && has(self.roundHours) == has(oldSelf.roundHours) && (!has(self.roundHours) || self.roundHours == oldSelf.roundHours) && has(self.rules) == has(oldSelf.rules) && (!has(self.rules) || self.rules == oldSelf.rules) && has(self.standing) == has(oldSelf.standing) && (!has(self.standing) || self.standing == oldSelf.standing) && has(self.stateRetention) == has(oldSelf.stateRetention) && (!has(self.stateRetention) || self.stateRetention == oldSelf.stateRetention) && has(self.tiers) == has(oldSelf.tiers) && (!has(self.tiers) || self.tiers == oldSelf.tiers) && has(self.windows) == has(oldSelf.windows) && (!has(self.windows) || self.windows == oldSelf.windows))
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
            description: The observed state of this ChangePolicy. Written by Holdpoint.
        type: object
        description: Signed settings that decide which plans are refused and how many approvals the others need.
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

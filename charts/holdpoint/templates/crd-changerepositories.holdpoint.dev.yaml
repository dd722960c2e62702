{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: changerepositories.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: ChangeRepository
    plural: changerepositories
    shortNames:
    - crepo
    singular: changerepository
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.url
      name: URL
      type: string
    - jsonPath: .spec.baseBranch
      name: Base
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
              attestorKey:
                description: The OpenSSH public key that signs the ledger.
                maxLength: 2048
                type: string
              baseBranch:
                description: The branch that changes are planned against and merged into.
                maxLength: 200
                minLength: 1
                type: string
              caBundle:
                description: PEM certificates of the CA that signed an https server.
                maxLength: 65536
                type: string
              commits:
                description: "The addresses and the message prefix of Holdpoint's commits, for a forge with rules about them."
                properties:
                  attestorEmail:
                    description: The same for the attestor's commits to the ledger.
                    maxLength: 254
                    pattern: "^[-+._0-9A-Za-z]+@[-.0-9A-Za-z]+$"
                    type: string
                  messagePrefix:
                    description: "Starts the subject of every commit, such as chore: or a ticket number."
                    maxLength: 40
                    pattern: "^[!-~]([ -~]*[!-~])?$"
                    type: string
                  operatorEmail:
                    description: "The address of the author and committer of the operator's commits. Default: addresses in holdpoint.invalid."
                    maxLength: 254
                    pattern: "^[-+._0-9A-Za-z]+@[-.0-9A-Za-z]+$"
                    type: string
                type: object
              forge:
                description: "The forge that hosts the repository. With it, every change gets a pull request."
                properties:
                  branchRules:
                    description: "The base branch's rules that an approved change waits for. Checks (the default): required checks that are red or pending and, with merge: PullRequest, every known reason to refuse the merge. All: every such reason, requests for changes, and rules that cannot be read."
                    enum:
                    - All
                    - Checks
                    type: string
                  merge:
                    description: "How applied edits reach the base branch. Push (the default): the operator pushes a merge commit. PullRequest: the forge merges the pull request with the repository's own method."
                    enum:
                    - PullRequest
                    - Push
                    type: string
                  mergeOtherEdits:
                    description: "With merge: PullRequest, lets the operator merge a pull request that also edits files outside its stacks, if the base branch requires a review and the pull request has it. Default: a person merges it."
                    type: boolean
                  requires:
                    description: "Rules of the base branch that Holdpoint checks itself before an apply, because Gitea and Forgejo show them only to administrators: UpToDate, SignedCommits."
                    items:
                      enum:
                      - SignedCommits
                      - UpToDate
                      type: string
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  type:
                    description: The forge's software.
                    enum:
                    - Forgejo
                    - GitHub
                    - GitLab
                    - Gitea
                    type: string
                  url:
                    description: "The repository's web page. Needed when spec.url is an ssh URL, and for a GitLab under a path, whose end is marked by two slashes: https://HOST/PATH//GROUP/NAME."
                    maxLength: 512
                    pattern: "^https://[^ @?#]+$"
                    type: string
                required:
                - type
                type: object
              hostKey:
                description: "The public key of an ssh server, as TYPE BASE64. No other key is accepted."
                maxLength: 4096
                type: string
              operatorKey:
                description: The OpenSSH public key that signs the operator's commits.
                maxLength: 2048
                type: string
              recovery:
                description: The states with which a new cluster takes over. Written by holdpoint recover --prepare.
                properties:
                  gap:
                    description: "Set if the ledger has lost entries. The takeover then ends all open changes, voids lifts and auto-approval rules, and pauses applies."
                    properties:
                      abandoned:
                        description: The lost entries that stacks remember.
                        items:
                          properties:
                            head:
                              description: Digest of the ledger entry.
                              maxLength: 64
                              pattern: "^[0-9a-f]{64}$"
                              type: string
                            number:
                              description: Number of the ledger entry.
                              minimum: 0.0
                              type: integer
                          required:
                          - head
                          - number
                          type: object
                        maxItems: 2000
                        type: array
                        x-kubernetes-list-type: atomic
                      number:
                        description: "Number of the takeover's ledger entry, above all lost ones."
                        minimum: 1.0
                        type: integer
                      settings:
                        description: The versions of settings that the ledger lacks. They are recorded before the takeover.
                        items:
                          properties:
                            kind:
                              description: Kind of the object.
                              maxLength: 63
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              type: string
                            version:
                              description: Its spec.version.
                              minimum: 1.0
                              type: integer
                          required:
                          - kind
                          - name
                          - version
                          type: object
                        maxItems: 5000
                        type: array
                        x-kubernetes-list-type: atomic
                      surviving:
                        description: The newest entry that the ledger still has.
                        properties:
                          head:
                            description: Digest of the ledger entry.
                            maxLength: 64
                            pattern: "^[0-9a-f]{64}$"
                            type: string
                          number:
                            description: Number of the ledger entry.
                            minimum: 0.0
                            type: integer
                        required:
                        - head
                        - number
                        type: object
                    required:
                    - number
                    - surviving
                    type: object
                  stacks:
                    description: The stacks that had a state or an approved plan in the former cluster.
                    items:
                      properties:
                        accepted:
                          description: Why the ledger cannot confirm that this is the stack's last state. The signers accept that.
                          maxLength: 1024
                          type: string
                        appliedCommit:
                          description: "With a gap: the commit last applied; absent if there is none, or it is unknown."
                          maxLength: 40
                          pattern: "^[0-9a-f]{40}$"
                          type: string
                        mergeCommit:
                          description: "With a gap: the commit that merged it into the base branch."
                          maxLength: 40
                          pattern: "^[0-9a-f]{40}$"
                          type: string
                        name:
                          description: Name of the stack.
                          maxLength: 63
                          type: string
                        order:
                          description: The last order of the stack that an apply pod started; 0 if none.
                          minimum: 0.0
                          type: integer
                        skipped:
                          description: True if the stack is left out. Nothing is planned or applied for it.
                          type: boolean
                        state:
                          description: The state to recover; absent if the stack has none.
                          properties:
                            digest:
                              description: SHA-256 of the state.
                              maxLength: 64
                              pattern: "^[0-9a-f]{64}$"
                              type: string
                            lineage:
                              description: Lineage of the state.
                              maxLength: 64
                              type: string
                            serial:
                              description: Serial of the state.
                              minimum: 0.0
                              type: integer
                          required:
                          - digest
                          - lineage
                          - serial
                          type: object
                      required:
                      - name
                      - order
                      type: object
                    maxItems: 2000
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - stacks
                type: object
              settingsPath:
                description: "The folder of the base branch from which Holdpoint puts signed rosters, policies, guards and stacks in force, such as .holdpoint/settings."
                maxLength: 64
                pattern: "^\\.holdpoint/settings[-a-z0-9]*$"
                type: string
              signatures:
                description: SSH signatures over these settings. Add one with holdpoint settings sign.
                items:
                  maxLength: 4096
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              stateCopies:
                description: "A bucket for encrypted copies of the stacks' states. With it, no apply starts until the current state is copied."
                properties:
                  bucket:
                    description: Name of the bucket. It must have object lock enabled.
                    maxLength: 63
                    pattern: "^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$"
                    type: string
                  caBundle:
                    description: PEM certificates of the CA that signed the endpoint. They replace the public authorities.
                    maxLength: 65536
                    type: string
                  drillHours:
                    description: "Hours between restore drills of each stack. Default: 24."
                    maximum: 720.0
                    minimum: 1.0
                    type: integer
                  endpoint:
                    description: "https://HOST or https://HOST:PORT of an S3-compatible store. Default: AWS."
                    maxLength: 300
                    pattern: "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?/?$"
                    type: string
                  lockMode:
                    description: "Compliance (default): nobody can delete a locked copy. Governance: identities with a special permission can."
                    enum:
                    - Compliance
                    - Governance
                    type: string
                  prefix:
                    description: "Folder in the bucket, such as clusters/prod. Default: the bucket's root."
                    maxLength: 256
                    pattern: "^[A-Za-z0-9_-][A-Za-z0-9._-]*(/[A-Za-z0-9_-][A-Za-z0-9._-]*)*/?$"
                    type: string
                  region:
                    description: The bucket's region. Most other stores than AWS accept us-east-1.
                    maxLength: 63
                    pattern: "^[a-z0-9][a-z0-9-]*$"
                    type: string
                  retentionDays:
                    description: "Days for which each copy is locked. The current state is copied again when half of them have passed. Default: 30."
                    maximum: 3650.0
                    minimum: 1.0
                    type: integer
                required:
                - bucket
                - region
                type: object
              url:
                description: "The repository's https or ssh URL, without a user."
                maxLength: 1024
                pattern: ^(https|ssh)://.+$
                type: string
              version:
                description: Version of these settings. Raise it by one with every edit.
                maximum: 1.0E9
                minimum: 1.0
                type: integer
            required:
            - attestorKey
            - baseBranch
            - operatorKey
            - url
            - version
            type: object
            description: The definition of this ChangeRepository.
            x-kubernetes-validations:
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && self.attestorKey == oldSelf.attestorKey && self.baseBranch == oldSelf.baseBranch && has(self.caBundle) == has(oldSelf.caBundle) && (!has(self.caBundle) || self.caBundle == oldSelf.caBundle) && has(self.commits) == has(oldSelf.commits) && (!has(self.commits) || self.commits == oldSelf.commits) && has(self.forge) == has(oldSelf.forge) && (!has(self.forge) || self.forge == oldSelf.forge) && has(self.hostKey) == has(oldSelf.hostKey) && (!has(self.hostKey) || self.hostKey == oldSelf.hostKey) && self.operatorKey == oldSelf.operatorKey && has(self.recovery) == has(oldSelf.recovery) && (!has(self.recovery) || self.recovery == oldSelf.recovery) && has(self.settingsPath) == has(oldSelf.settingsPath) && (!has(self.settingsPath) || self.settingsPath == oldSelf.settingsPath) && has(self.stateCopies) == has(oldSelf.stateCopies) && (!has(self.stateCopies) || self.stateCopies == oldSelf.stateCopies) && self.url == oldSelf.url)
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
            description: The observed state of this ChangeRepository. Written by Holdpoint.
        type: object
        description: "Signed settings of the Git repository that contains the stacks, and of its forge."
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

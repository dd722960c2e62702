# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: infrastructurechanges.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: InfrastructureChange
    plural: infrastructurechanges
    shortNames:
    - ichg
    singular: infrastructurechange
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.stack
      name: Stack
      priority: 0
      type: string
    - jsonPath: .status.reviewAt
      name: PR
      priority: 0
      type: string
    - jsonPath: .status.summary
      name: Plan
      priority: 0
      type: string
    - jsonPath: .status.tier
      name: Tier
      priority: 0
      type: string
    - jsonPath: .status.approvals
      name: Approvals
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: Phase
      priority: 0
      type: string
    - jsonPath: .status.nextActor
      name: Next actor
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .status.message
      name: Message
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              baseBranch:
                maxLength: 200
                pattern: "^[A-Za-z0-9._/-]+$"
                type: string
              intent:
                properties:
                  effects:
                    items:
                      properties:
                        atMost:
                          maximum: 100000.0
                          minimum: 0.0
                          type: integer
                        effect:
                          enum:
                          - Create
                          - Delete
                          - Forget
                          - Import
                          - Move
                          - Replace
                          - Update
                          type: string
                        type:
                          maxLength: 128
                          type: string
                      required:
                      - atMost
                      - effect
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  kind:
                    enum:
                    - Change
                    - Decommission
                    type: string
                type: object
              reasoning:
                maxLength: 8192
                minLength: 1
                type: string
              requester:
                maxLength: 253
                minLength: 1
                type: string
              source:
                properties:
                  files:
                    items:
                      properties:
                        content:
                          maxLength: 262144
                          type: string
                        contentBase64:
                          maxLength: 349528
                          type: string
                        operation:
                          enum:
                          - Create
                          - Delete
                          - Replace
                          type: string
                        path:
                          maxLength: 512
                          minLength: 1
                          type: string
                      required:
                      - operation
                      - path
                      type: object
                      x-kubernetes-validations:
                      - message: "holdpoint/F1: Create and Replace take the whole new file in one of content (text, also an empty one) or contentBase64; Delete takes neither"
                        rule: "self.operation == 'Delete' ? !has(self.content) && !has(self.contentBase64) : has(self.content) != has(self.contentBase64)"
                        reason: FieldValueForbidden
                    maxItems: 64
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  git:
                    properties:
                      commit:
                        maxLength: 40
                        pattern: "^[0-9a-f]{40}$"
                        type: string
                      ref:
                        maxLength: 255
                        pattern: "^refs/heads/agents/[A-Za-z0-9._/-]+$"
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: "holdpoint/F1: this names nothing that was pushed; give ref (a branch under agents/), commit, or both (a commit of that branch)"
                      rule: has(self.ref) || has(self.commit)
                      reason: FieldValueForbidden
                  state:
                    description: An uploaded state to import into a stack that has none. Set by `holdpoint state import`.
                    properties:
                      digest:
                        description: SHA-256 of the state as UTF-8. Approvals are bound to this digest.
                        maxLength: 64
                        pattern: "^[0-9a-f]{64}$"
                        type: string
                      secrets:
                        description: "Names of the Secrets in holdpoint-state that contain the upload, in order."
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 96
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - digest
                    - secrets
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "holdpoint/F1: a change has one source; give exactly one of source.git (a pushed branch), source.files (inline edits) or source.state (an import)"
                  rule: "(has(self.git) ? 1 : 0) + (has(self.files) ? 1 : 0) + (has(self.state) ? 1 : 0) == 1"
                  reason: FieldValueForbidden
                - message: "holdpoint/F1: inline edits hold 256 KiB in all; push a branch with the edits and name it in source.git"
                  rule: "!has(self.files) || self.files.map(f, size(f.?content.orValue('')) + size(f.?contentBase64.orValue(''))).sum() <= 350000"
                  reason: FieldValueForbidden
              stacks:
                items:
                  maxLength: 63
                  type: string
                maxItems: 1
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              supersedes:
                maxLength: 253
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
              title:
                maxLength: 200
                minLength: 1
                type: string
              withdrawal:
                properties:
                  reason:
                    maxLength: 1024
                    minLength: 1
                    type: string
                required:
                - reason
                type: object
            required:
            - reasoning
            - requester
            - source
            - stacks
            - title
            type: object
          status:
            properties:
              approval:
                properties:
                  approvers:
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  grantedAt:
                    maxLength: 40
                    type: string
                  head:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  ledgerEntry:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  order:
                    minimum: 1.0
                    type: integer
                  planDigest:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  required:
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  round:
                    minimum: 1.0
                    type: integer
                type: object
              approvals:
                maxLength: 16
                type: string
              branch:
                properties:
                  base:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  changeCommit:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  name:
                    maxLength: 255
                    type: string
                  previewCommit:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  sourceCommit:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                type: object
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      maxLength: 40
                    message:
                      type: string
                      maxLength: 32768
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                      maxLength: 1024
                    status:
                      type: string
                      maxLength: 7
                    type:
                      type: string
                      maxLength: 316
                  type: object
                  required:
                  - type
                  - status
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              findings:
                items:
                  properties:
                    address:
                      maxLength: 512
                      type: string
                    nextActor:
                      maxLength: 32
                      type: string
                    remedy:
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                    rule:
                      maxLength: 64
                      type: string
                    saw:
                      maxLength: 1024
                      type: string
                    severity:
                      maxLength: 16
                      type: string
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              message:
                maxLength: 2048
                type: string
              nextActor:
                maxLength: 64
                type: string
              observedGeneration:
                type: integer
              order:
                properties:
                  claimedAt:
                    maxLength: 40
                    type: string
                  fence:
                    minimum: 1.0
                    type: integer
                  number:
                    minimum: 1.0
                    type: integer
                  podUid:
                    maxLength: 36
                    type: string
                type: object
              outcome:
                properties:
                  merged:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  message:
                    maxLength: 2048
                    type: string
                  orphans:
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  result:
                    enum:
                    - Applied
                    - NothingDone
                    - PartlyDone
                    - Unknown
                    type: string
                  serialAfter:
                    minimum: 0.0
                    type: integer
                  serialBefore:
                    minimum: 0.0
                    type: integer
                type: object
              phase:
                enum:
                - Applied
                - Applying
                - Approved
                - AwaitingApproval
                - Expired
                - Failed
                - Open
                - Pending
                - Planning
                - Refused
                - Rejected
                - Superseded
                - Withdrawn
                type: string
              plan:
                properties:
                  barred:
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  counts:
                    properties:
                      create:
                        minimum: 0.0
                        type: integer
                      delete:
                        minimum: 0.0
                        type: integer
                      forget:
                        minimum: 0.0
                        type: integer
                      imports:
                        minimum: 0.0
                        type: integer
                      move:
                        minimum: 0.0
                        type: integer
                      noop:
                        minimum: 0.0
                        type: integer
                      read:
                        minimum: 0.0
                        type: integer
                      replace:
                        minimum: 0.0
                        type: integer
                      update:
                        minimum: 0.0
                        type: integer
                    type: object
                  digest:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  expires:
                    maxLength: 40
                    type: string
                  head:
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  inputs:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  lineage:
                    maxLength: 64
                    type: string
                  name:
                    maxLength: 63
                    type: string
                  publishedAt:
                    maxLength: 40
                    type: string
                  required:
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  review:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  round:
                    minimum: 1.0
                    type: integer
                  serial:
                    minimum: 0.0
                    type: integer
                  settings:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  signedTags:
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  stateDigest:
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  tier:
                    enum:
                    - Critical
                    - High
                    - Low
                    - None
                    - Normal
                    type: string
                type: object
              pullRequest:
                description: "The pull request, where the repository names a forge."
                properties:
                  comment:
                    description: The id of the comment that shows the plan.
                    minimum: 1.0
                    type: integer
                  nextActor:
                    description: "Who must act on the problem: platform, or holdpoint when it retries by itself."
                    maxLength: 64
                    type: string
                  number:
                    description: Its number on the forge; absent until it is opened.
                    minimum: 1.0
                    type: integer
                  problem:
                    description: Why the pull request is not up to date.
                    maxLength: 1024
                    type: string
                  reviewersRound:
                    description: The last round for which reviewers were requested.
                    minimum: 1.0
                    type: integer
                  state:
                    description: Open until Holdpoint has made its last update to the pull request.
                    enum:
                    - Closed
                    - Merged
                    - Open
                    type: string
                  url:
                    description: Its web page.
                    maxLength: 1024
                    type: string
                  withdrawal:
                    description: "Set when the pull request was closed or merged by hand before the apply, which withdraws the change."
                    maxLength: 1024
                    type: string
                type: object
              reviewAt:
                description: "Where to review the change: the pull request's URL, or without a forge the branch."
                maxLength: 1024
                type: string
              round:
                maximum: 1000.0
                minimum: 1.0
                type: integer
              run:
                properties:
                  attempt:
                    maximum: 1000.0
                    minimum: 0.0
                    type: integer
                  job:
                    maxLength: 63
                    type: string
                  kind:
                    maxLength: 16
                    type: string
                  startedAt:
                    maxLength: 40
                    type: string
                type: object
              stack:
                maxLength: 63
                type: string
              summary:
                maxLength: 64
                type: string
              tier:
                enum:
                - Critical
                - High
                - Low
                - None
                - Normal
                type: string
              votes:
                items:
                  properties:
                    decision:
                      maxLength: 16
                      type: string
                    finding:
                      maxLength: 512
                      type: string
                    object:
                      maxLength: 40
                      pattern: "^[0-9a-f]{40}$"
                      type: string
                    person:
                      maxLength: 63
                      type: string
                    review:
                      description: "The id of the pull request review, for an approval or rejection made on the forge."
                      minimum: 1.0
                      type: integer
                    tag:
                      maxLength: 255
                      type: string
                  required:
                  - person
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
            type: object
        type: object
        x-kubernetes-validations:
        - message: "holdpoint/F1: a change is immutable once created; set spec.withdrawal and create a new one"
          rule: self.spec.title == oldSelf.spec.title && self.spec.reasoning == oldSelf.spec.reasoning && self.spec.stacks == oldSelf.spec.stacks && has(self.spec.baseBranch) == has(oldSelf.spec.baseBranch) && (!has(self.spec.baseBranch) || self.spec.baseBranch == oldSelf.spec.baseBranch) && self.spec.source == oldSelf.spec.source && has(self.spec.intent) == has(oldSelf.spec.intent) && (!has(self.spec.intent) || self.spec.intent == oldSelf.spec.intent) && self.spec.requester == oldSelf.spec.requester && has(self.spec.supersedes) == has(oldSelf.spec.supersedes) && (!has(self.spec.supersedes) || self.spec.supersedes == oldSelf.spec.supersedes) && (!has(oldSelf.spec.withdrawal) || (has(self.spec.withdrawal) && self.spec.withdrawal == oldSelf.spec.withdrawal))
          reason: FieldValueForbidden
        - message: "holdpoint/F2: this phase does not follow the one before; Holdpoint itself moves a change, see its message"
          rule: "!has(self.status) || !has(self.status.phase) ? (!has(oldSelf.status) || !has(oldSelf.status.phase)) : (!has(oldSelf.status) || !has(oldSelf.status.phase)) ? self.status.phase == 'Pending' : self.status.phase == oldSelf.status.phase || self.status.phase in {'Pending': ['Open', 'Refused', 'Withdrawn', 'Superseded', 'Expired'],'Open': ['Planning', 'Refused', 'Withdrawn', 'Superseded', 'Expired'],'Planning': ['AwaitingApproval', 'Refused', 'Failed', 'Withdrawn', 'Superseded', 'Expired'],'Refused': ['Planning', 'Withdrawn', 'Superseded', 'Expired'],'AwaitingApproval': ['Approved', 'Rejected', 'Planning', 'Withdrawn', 'Superseded', 'Expired'],'Rejected': ['Planning', 'Withdrawn', 'Superseded', 'Expired'],'Approved': ['Applying', 'Failed', 'Planning', 'Withdrawn', 'Superseded', 'Expired'],'Applying': ['Applied', 'Failed'],'Applied': [], 'Failed': [], 'Withdrawn': [], 'Superseded': [], 'Expired': []}[oldSelf.status.phase]"
          reason: FieldValueForbidden
        - message: "holdpoint/F2: rounds only rise; Holdpoint itself begins the next one"
          rule: '!has(oldSelf.status) || !has(oldSelf.status.round) || (has(self.status) && has(self.status.round) && self.status.round >= oldSelf.status.round)'
          reason: FieldValueForbidden
        - message: "holdpoint/F2: what the status says is never taken back; set spec.withdrawal and create a new change"
          rule: '!has(oldSelf.status) || (has(self.status) && (!has(oldSelf.status.branch) || has(self.status.branch)) && (!has(oldSelf.status.plan) || has(self.status.plan)) && (!has(oldSelf.status.approval) || has(self.status.approval)) && (!has(oldSelf.status.order) || has(self.status.order)) && (!has(oldSelf.status.outcome) || has(self.status.outcome)))'
          reason: FieldValueForbidden
        - message: "holdpoint/F3: the approval is not for this plan, head and round, or has too few distinct, unbarred approvers; people approve by signed tags in Git (APPROVE.txt on the change's branch)"
          rule: "!has(self.status) || !has(self.status.phase) || !(self.status.phase in ['Approved', 'Applying', 'Applied']) || (has(self.status.plan) && has(self.status.approval) && has(self.status.plan.digest) && has(self.status.plan.head) && has(self.status.plan.barred) && has(self.status.approval.planDigest) && has(self.status.approval.head) && has(self.status.approval.round) && has(self.status.approval.required) && has(self.status.approval.approvers) && has(self.status.approval.order) && self.status.approval.planDigest == self.status.plan.digest && self.status.approval.head == self.status.plan.head && self.status.approval.round == self.status.round && self.status.plan.round == self.status.round && size(self.status.approval.approvers) >= self.status.approval.required && self.status.approval.approvers.all(a, self.status.approval.approvers.exists_one(b, b == a) && !(a in self.status.plan.barred)))"
          reason: FieldValueForbidden
        - message: "holdpoint/F4: a plan never changes within a round; set spec.withdrawal and create a new change"
          rule: '!has(oldSelf.status) || !has(oldSelf.status.plan) || !has(self.status) || !has(self.status.plan) || self.status.plan == oldSelf.status.plan || self.status.plan.round > oldSelf.status.plan.round'
          reason: FieldValueForbidden
        - message: "holdpoint/F4: an approval never changes within a round; withdraw the change if it must not be applied"
          rule: '!has(oldSelf.status) || !has(oldSelf.status.approval) || !has(self.status) || !has(self.status.approval) || self.status.approval == oldSelf.status.approval || self.status.approval.round > oldSelf.status.approval.round'
          reason: FieldValueForbidden
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

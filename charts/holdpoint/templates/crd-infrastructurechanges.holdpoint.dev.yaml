{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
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
      type: string
    - jsonPath: .status.reviewAt
      name: PR
      type: string
    - jsonPath: .status.summary
      name: Plan
      type: string
    - jsonPath: .status.tier
      name: Tier
      type: string
    - jsonPath: .status.approvals
      name: Approvals
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.nextActor
      name: Next actor
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              baseBranch:
                description: "Must be the repository's base branch, which is the default."
                maxLength: 200
                pattern: "^[A-Za-z0-9._/-]+$"
                type: string
              draft:
                description: "True plans the change without calling reviewers, and nobody can approve it. Set it to false to mark it ready. It cannot be set to true later."
                type: boolean
              intent:
                description: "The effects that the plan is expected to have. Without it, any delete, replace or forget is refused."
                properties:
                  effects:
                    description: Expected effects. A plan that does more is refused.
                    items:
                      properties:
                        atMost:
                          description: Maximum number of resources with this effect.
                          maximum: 100000.0
                          minimum: 0.0
                          type: integer
                        effect:
                          description: The expected effect.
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
                          description: Resource type; all types when absent.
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
                    description: Purpose of the change. Decommission declares that the whole stack is to be destroyed.
                    enum:
                    - Change
                    - Decommission
                    type: string
                type: object
              reasoning:
                description: Why the change is needed. Reviewers see it as an unverified claim.
                maxLength: 8192
                minLength: 1
                type: string
              refresh:
                description: "Only: update the state and change no resource, as `-refresh-only` does; the edits are not merged. Skip: read no resource, as `-refresh=false` does; the plan may then only remove resources from the state."
                enum:
                - Only
                - Skip
                type: string
              replace:
                description: "Addresses of resource instances to replace, as for `terraform plan -replace`. These replacements need no entry in intent."
                items:
                  maxLength: 512
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              requester:
                description: Kubernetes user name of the creator of this object.
                maxLength: 253
                minLength: 1
                type: string
              source:
                default: {}
                description: The edits. Leave it out for a change that only replaces resources.
                properties:
                  baseCommit:
                    description: "The commit of the base branch on which the inline edits were made. They are merged with all later commits. Default: the branch's head when the change is accepted."
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  files:
                    description: "Inline edits: at most 64 files and 256 KiB in all."
                    items:
                      properties:
                        content:
                          description: "The whole new file as text, for Create and Replace."
                          maxLength: 262144
                          type: string
                        contentBase64:
                          description: "The whole new file in base64, instead of content."
                          maxLength: 349528
                          type: string
                        operation:
                          description: What to do with the file.
                          enum:
                          - Create
                          - Delete
                          - Replace
                          type: string
                        path:
                          description: "Path from the repository's root, with forward slashes."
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
                    description: A branch or commit that the agent pushed.
                    properties:
                      commit:
                        description: "An exact commit: of ref if that is given, otherwise of any branch under agents/."
                        maxLength: 40
                        pattern: "^[0-9a-f]{40}$"
                        type: string
                      ref:
                        description: Full ref name under refs/heads/agents/.
                        maxLength: 255
                        pattern: "^refs/heads/agents/[A-Za-z0-9._/-]+$"
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: "holdpoint/F1: source.git is empty; set ref (a branch under agents/), commit, or both (a commit of that branch)"
                      rule: has(self.ref) || has(self.commit)
                      reason: FieldValueForbidden
                  pullRequest:
                    description: An ordinary pull request. Set by the operator.
                    properties:
                      advice:
                        description: True if the change was created while its stack only observed. Holdpoint pushes nothing to such a pull request.
                        type: boolean
                      allowedBy:
                        description: "Forge id of the approver who allowed this commit to be planned. Needed for a fork, and for an author or pusher who is not on the roster."
                        minimum: 1.0
                        type: integer
                      branch:
                        description: "The branch to which previews are pushed. Absent for a fork, which gets a linked pull request."
                        maxLength: 255
                        type: string
                      command:
                        description: Id of the last command comment that was known when this change was created.
                        minimum: 1.0
                        type: integer
                      commit:
                        description: The commit whose edits are planned.
                        maxLength: 40
                        pattern: "^[0-9a-f]{40}$"
                        type: string
                      followUp:
                        description: "Set if other stacks of the pull request were applied and merged without this one. Counts the follow-ups, from 1."
                        minimum: 1.0
                        type: integer
                      number:
                        description: The pull request's number on the forge.
                        minimum: 1.0
                        type: integer
                      parent:
                        description: Set if the pull request belongs to an agent's change that was split into one change per stack.
                        properties:
                          authors:
                            description: Addresses of the authors of its pushed commits. They cannot approve.
                            items:
                              maxLength: 320
                              type: string
                            maxItems: 1000
                            type: array
                            x-kubernetes-list-type: atomic
                          name:
                            description: Name of that change.
                            maxLength: 253
                            type: string
                          namespace:
                            description: Namespace of that change.
                            maxLength: 63
                            type: string
                          requester:
                            description: "Its requester, who must be in this stack's requesters too."
                            maxLength: 253
                            type: string
                          uid:
                            description: UID of that change.
                            maxLength: 36
                            type: string
                        required:
                        - name
                        - namespace
                        - requester
                        - uid
                        type: object
                      paths:
                        description: The edited files that this change plans and merges. Other edits stay in the pull request.
                        items:
                          maxLength: 1024
                          type: string
                        maxItems: 1000
                        type: array
                        x-kubernetes-list-type: atomic
                      pushers:
                        description: Forge ids of the accounts that pushed to the pull request. They cannot approve.
                        items:
                          type: integer
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                      ref:
                        description: The forge's ref for the pull request's head.
                        maxLength: 64
                        pattern: "^refs/(pull|merge-requests)/[0-9]+/head$"
                        type: string
                      sequence:
                        description: "Counts the changes of this pull request, from 1."
                        minimum: 1.0
                        type: integer
                      stacks:
                        description: "The stacks that are planned together for this commit, each in a change with the same number and sequence. Absent if this stack is planned alone."
                        items:
                          maxLength: 63
                          type: string
                        maxItems: 128
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - commit
                    - number
                    - ref
                    - sequence
                    type: object
                  reapply:
                    description: "True for a change without edits that applies the base branch again, to correct drift."
                    type: boolean
                  state:
                    description: A state to import or restore. Set by `holdpoint state import` and `holdpoint state restore`.
                    properties:
                      digest:
                        description: "SHA-256 of the state as UTF-8. Approvals are bound to this digest. For a former version or a candidate, SHA-256 of the Secrets' bytes as they are stored."
                        maxLength: 64
                        pattern: "^[0-9a-f]{64}$"
                        type: string
                      restore:
                        description: "Makes the change a restore of a former version, a candidate or an outside state, instead of an import. Set by `holdpoint state restore`."
                        properties:
                          candidate:
                            description: "ID of the candidate to adopt: a state that an apply could not store."
                            maxLength: 20
                            pattern: "^[a-z2-7]{20}$"
                            type: string
                          discard:
                            description: "For a take-in, keeps the cluster's state and gives up the outside state."
                            type: boolean
                          object:
                            description: "Makes the restore a take-in of a state that was written outside Holdpoint. SHA-256 of the backend's state object, or `absent` if there is none."
                            maxLength: 64
                            pattern: "^([0-9a-f]{64}|absent)$"
                            type: string
                          outsideSerial:
                            description: "For a take-in, the serial of the outside state. The new serial is above it."
                            minimum: 0.0
                            type: integer
                          pullRequest:
                            description: "For a take-in, the number of the pull request with the edits that were applied outside. Only that pull request may apply until it merges or an approver resumes the stack."
                            minimum: 1.0
                            type: integer
                          serial:
                            description: Serial of the former version to restore.
                            minimum: 0.0
                            type: integer
                          skipPlan:
                            description: "For a take-in, skips the plan of the base branch against the new state, and raises the tier to critical."
                            type: boolean
                        type: object
                      secrets:
                        description: "Names of the Secrets in holdpoint-state that contain the state, in order."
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
                  unapplied:
                    description: Unapplied commits on the base branch. Set by the operator.
                    properties:
                      applied:
                        description: The commit last applied to the stack. Absent if the base branch no longer contains it.
                        maxLength: 40
                        pattern: "^[0-9a-f]{40}$"
                        type: string
                      commit:
                        description: The newest commit of the base branch that changes the stack's inputs.
                        maxLength: 40
                        pattern: "^[0-9a-f]{40}$"
                        type: string
                    required:
                    - commit
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "holdpoint/F1: a change has one source; give exactly one of source.git (a pushed branch), source.files (inline edits) or source.state (an import)"
                  rule: "(has(self.git) ? 1 : 0) + (has(self.files) ? 1 : 0) + (has(self.state) ? 1 : 0) + (has(self.pullRequest) ? 1 : 0) + (has(self.unapplied) ? 1 : 0) + (has(self.reapply) ? 1 : 0) <= 1"
                  reason: FieldValueForbidden
                - message: "holdpoint/F1: inline edits are limited to 256 KiB in total; push a branch with the edits and name it in source.git"
                  rule: "!has(self.files) || self.files.map(f, size(f.?content.orValue('')) + size(f.?contentBase64.orValue(''))).sum() <= 350000"
                  reason: FieldValueForbidden
              stacks:
                description: Name of the InfrastructureStack to change. Exactly one.
                items:
                  maxLength: 63
                  type: string
                maxItems: 1
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              supersedes:
                description: "Name of an earlier change that this one replaces. Requester, namespace and stack must match."
                maxLength: 253
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
              targets:
                description: "Resources or modules to limit the plan to, as for `terraform plan -target`. The edits are not merged."
                items:
                  maxLength: 512
                  type: string
                maxItems: 32
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              title:
                description: One-line summary of the change.
                maxLength: 200
                minLength: 1
                type: string
              withdrawal:
                description: Set this to withdraw the change. It cannot be unset.
                properties:
                  reason:
                    description: Why the change is withdrawn.
                    maxLength: 1024
                    minLength: 1
                    type: string
                required:
                - reason
                type: object
            required:
            - reasoning
            - requester
            - stacks
            - title
            type: object
            x-kubernetes-validations:
            - message: "holdpoint/F1: a change needs edits or a replacement; give exactly one of spec.source.git (a pushed branch) and spec.source.files (inline edits), or spec.replace (resource addresses)"
              rule: has(self.source.git) || has(self.source.files) || has(self.source.state) || has(self.source.pullRequest) || has(self.source.unapplied) || (has(self.source.reapply) && self.source.reapply) || (has(self.replace) && size(self.replace) > 0)
              reason: FieldValueForbidden
            - message: "holdpoint/F1: a state import replaces no resource; leave out replace"
              rule: '!has(self.source.state) || !has(self.replace) || size(self.replace) == 0'
              reason: FieldValueForbidden
            description: The definition of this InfrastructureChange.
          status:
            properties:
              approval:
                description: Set by the attestor when the quorum is reached.
                properties:
                  approvers:
                    description: People whose approvals counted.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  grantedAt:
                    description: "When the attestor released the apply, in RFC 3339."
                    maxLength: 40
                    type: string
                  head:
                    description: The preview commit that was approved.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  ledgerEntry:
                    description: Digest of the ledger entry that records the approval.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  order:
                    description: Position in the stack's apply queue.
                    minimum: 1.0
                    type: integer
                  planDigest:
                    description: SHA-256 of the approved plan.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  required:
                    description: "Number of approvals required, as the attestor computed it."
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  round:
                    description: The round that was approved.
                    minimum: 1.0
                    type: integer
                type: object
              approvals:
                description: "Approvals counted and required, as in 1/2."
                maxLength: 16
                type: string
              baseCommit:
                description: "Set once, for inline edits without spec.source.baseCommit: the commit that they are based on."
                maxLength: 40
                pattern: "^[0-9a-f]{40}$"
                type: string
              branch:
                description: The change's Git branch.
                properties:
                  base:
                    description: The commit of the base branch that the change is based on.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  changeCommit:
                    description: The commit with the edits.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  name:
                    description: "Branch name: holdpoint/NAMESPACE/NAME."
                    maxLength: 255
                    type: string
                  previewCommit:
                    description: The signed commit with the review and the approval template.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  sourceCommit:
                    description: The agent's commit that the edits were copied from.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                type: object
              branchWait:
                description: "Set by the attestor while an approved plan waits for its branch to be updated, or for a required check to start."
                properties:
                  head:
                    description: The pull request's head.
                    maxLength: 64
                    type: string
                  since:
                    description: "When the wait began for this head, in RFC 3339."
                    maxLength: 40
                    type: string
                  update:
                    description: True if the operator must merge the base branch into the pull request's branch.
                    type: boolean
                type: object
              conditions:
                description: Conditions that follow kstatus.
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
              countedRound:
                description: The last round whose approvals the attestor has counted.
                minimum: 1.0
                type: integer
              diff:
                description: "The plan's diff, redacted as in the review. Removed when the change has ended."
                maxLength: 65536
                type: string
              draft:
                description: True if this round's plan or refusal was reported for a draft.
                type: boolean
              findings:
                description: "Findings of the rules, most severe first."
                items:
                  properties:
                    address:
                      description: The resource address or file that the finding is about.
                      maxLength: 512
                      type: string
                    nextActor:
                      description: Who must take those steps.
                      maxLength: 32
                      type: string
                    remedy:
                      description: "Steps that resolve the finding, in order."
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                    rule:
                      description: "Rule ID, as listed in docs/reference/rules.md."
                      maxLength: 64
                      type: string
                    saw:
                      description: What the rule found.
                      maxLength: 1024
                      type: string
                    severity:
                      description: "One of refuse, ask (requires approval) and note."
                      maxLength: 16
                      type: string
                  type: object
                maxItems: 50
                type: array
                x-kubernetes-list-type: atomic
              group:
                description: Set while an approved plan waits for the other stacks of its pull request.
                properties:
                  approvedRound:
                    description: The round that has all its approvals.
                    minimum: 1.0
                    type: integer
                  delayed:
                    description: "True if the plan cannot be applied now for a reason of its own, such as an apply window."
                    type: boolean
                type: object
              line:
                description: "Set once the change has its approvals, also while it is planned again."
                properties:
                  approvedAt:
                    description: "When this change had all its approvals, in RFC 3339."
                    maxLength: 40
                    type: string
                  since:
                    description: "When all stacks of its pull request had them, which orders the line. Absent until then."
                    maxLength: 40
                    type: string
                  yieldsAt:
                    description: "From when later changes may pass, because this one waits for people, checks or time."
                    maxLength: 40
                    type: string
                type: object
              members:
                description: "Set if the edits affect several stacks. Each then has a change of its own, and this one has no plan."
                items:
                  properties:
                    change:
                      description: "The stack's newest change, as namespace/name; absent until it is created."
                      maxLength: 320
                      type: string
                    merged:
                      description: True once that change is applied and its edits are on the base branch.
                      type: boolean
                    phase:
                      description: Phase of that change.
                      enum:
                      - Applied
                      - Applying
                      - Approved
                      - AwaitingApproval
                      - Drafted
                      - Expired
                      - Failed
                      - Merged
                      - Open
                      - Pending
                      - Planning
                      - Refused
                      - Rejected
                      - Reviewed
                      - Superseded
                      - Withdrawn
                      type: string
                    stack:
                      description: Name of the stack.
                      maxLength: 63
                      type: string
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: "What the change is waiting for, or how it ended."
                maxLength: 2048
                type: string
              nextActor:
                description: Who must act next.
                maxLength: 64
                type: string
              observed:
                description: "True if the stack only observes, so that this round's review is advice."
                type: boolean
              observedGeneration:
                description: The generation that this status describes.
                type: integer
              obstacle:
                description: Set while a run cannot start or end. The message has the cause.
                enum:
                - LockHeld
                - NodeLost
                - Overdue
                - PodDenied
                - PodLost
                - PodPending
                - Stopping
                type: string
              order:
                description: Set by the apply pod when it takes the lock.
                properties:
                  claimedAt:
                    description: "When the pod took the lock, in RFC 3339."
                    maxLength: 40
                    type: string
                  fence:
                    description: The fencing token that the pod got.
                    minimum: 1.0
                    type: integer
                  number:
                    description: Position in the stack's apply queue.
                    minimum: 1.0
                    type: integer
                  podUid:
                    description: UID of the pod that claimed the order.
                    maxLength: 36
                    type: string
                type: object
              outcome:
                description: Result of the apply.
                properties:
                  merged:
                    description: The commit with which the edits reached the base branch.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  message:
                    description: Details of the result.
                    maxLength: 2048
                    type: string
                  orphans:
                    description: Addresses of resources that may exist without being in the state.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  result:
                    description: "How the apply ended. After PartlyDone or Unknown, compare the state with your cloud."
                    enum:
                    - Applied
                    - NothingDone
                    - PartlyDone
                    - Unknown
                    type: string
                  serialAfter:
                    description: Serial of the state after the apply.
                    minimum: 0.0
                    type: integer
                  serialBefore:
                    description: Serial of the state before the apply.
                    minimum: 0.0
                    type: integer
                type: object
              outdatedSince:
                description: "Set while an outdated plan waits for the line of its stack before it is made again, in RFC 3339."
                maxLength: 40
                type: string
              permission:
                description: Set if the change has capabilities that a person must allow before it is planned.
                properties:
                  allowedAt:
                    description: "When the operator saw the permission, in RFC 3339; absent until then."
                    maxLength: 40
                    type: string
                  allowedBy:
                    description: The person who allowed it; absent until then.
                    maxLength: 63
                    type: string
                  askedAt:
                    description: "When the change began to wait for the permission, in RFC 3339. Absent if it never waited."
                    maxLength: 40
                    type: string
                  byComment:
                    description: Whether a comment on the pull request can allow it. A signed tag always can.
                    type: boolean
                  capabilities:
                    description: The capabilities that are new or altered since the baseline.
                    items:
                      properties:
                        address:
                          description: The resource address or file that the finding is about.
                          maxLength: 512
                          type: string
                        nextActor:
                          description: Who must take those steps.
                          maxLength: 32
                          type: string
                        remedy:
                          description: "Steps that resolve the finding, in order."
                          items:
                            maxLength: 512
                            type: string
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        rule:
                          description: "Rule ID, as listed in docs/reference/rules.md."
                          maxLength: 64
                          type: string
                        saw:
                          description: What the rule found.
                          maxLength: 1024
                          type: string
                        severity:
                          description: "One of refuse, ask (requires approval) and note."
                          maxLength: 16
                          type: string
                      type: object
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: atomic
                  commit:
                    description: The change commit to allow.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  eligible:
                    description: The people who may allow it.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              phase:
                description: Current phase of the change.
                enum:
                - Applied
                - Applying
                - Approved
                - AwaitingApproval
                - Drafted
                - Expired
                - Failed
                - Merged
                - Open
                - Pending
                - Planning
                - Refused
                - Rejected
                - Reviewed
                - Superseded
                - Withdrawn
                type: string
              plan:
                description: The plan of the current round.
                properties:
                  barred:
                    description: "People who cannot approve: the requester, the authors, and the owners of agents among them."
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  confirm:
                    description: "Addresses that each approver must type, because the plan destroys their data."
                    items:
                      maxLength: 200
                      type: string
                    maxItems: 40
                    type: array
                    x-kubernetes-list-type: atomic
                  counts:
                    description: Number of planned effects of each kind.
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
                  digest:
                    description: SHA-256 of the plan that will be applied.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  effects:
                    description: "SHA-256 of the effects as the review shows them, without the number of unchanged resources."
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  effectsSince:
                    description: The round in which these effects replaced other ones; absent if every round showed the same.
                    minimum: 1.0
                    type: integer
                  expires:
                    description: "When the round expires if it is undecided, in RFC 3339."
                    maxLength: 40
                    type: string
                  head:
                    description: The preview commit.
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  inputs:
                    description: "SHA-256 of everything that the plan was made from, except the state."
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  lifts:
                    description: The lifts that this plan lacks. `holdpoint guard lift --for` signs them.
                    items:
                      properties:
                        address:
                          description: The address in the state.
                          maxLength: 512
                          type: string
                        attributes:
                          description: The attributes that weaken it or delete its data.
                          items:
                            maxLength: 256
                            type: string
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        effects:
                          description: The plan's effects on it.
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
                          type: array
                          x-kubernetes-list-type: atomic
                        guards:
                          description: "The guards that cover it. If there is none, any guard of the stack can have the lift."
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        masked:
                          description: "Whether a key in the address is masked, so that the signer must supply it."
                          type: boolean
                        needsBackup:
                          description: Whether the lift needs `backup` or `dataNotNeeded`.
                          type: boolean
                        resource:
                          description: "Its identity in the cloud, or the state's serial if it has none that may be shown."
                          maxLength: 1024
                          type: string
                        waits:
                          description: Whether `dataNotNeeded` counts only after 24 hours.
                          type: boolean
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  lineage:
                    description: Lineage of the state that the plan was made on; empty before the first apply.
                    maxLength: 64
                    type: string
                  name:
                    description: Name of the InfrastructurePlan.
                    maxLength: 63
                    type: string
                  publishedAt:
                    description: "When the review was pushed, in RFC 3339."
                    maxLength: 40
                    type: string
                  required:
                    description: Number of approvals required.
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  review:
                    description: SHA-256 of REVIEW.md.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  round:
                    description: The round that the plan belongs to.
                    minimum: 1.0
                    type: integer
                  serial:
                    description: Serial of that state.
                    minimum: 0.0
                    type: integer
                  settings:
                    description: SHA-256 of the settings in force.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  signedTags:
                    description: Number of those approvals that must be signed tags.
                    maximum: 16.0
                    minimum: 0.0
                    type: integer
                  stateDigest:
                    description: SHA-256 of that state.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  tier:
                    description: Risk tier of the plan.
                    enum:
                    - Critical
                    - High
                    - Low
                    - None
                    - Normal
                    type: string
                  uncoveredStacks:
                    description: Other stacks that use an edited file and are not planned with this change. Absent for an ordinary pull request.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              previousRound:
                description: "Why there is a new round, and how its plan differs from the one before."
                properties:
                  change:
                    description: "Name of the superseded change, if the round was one of that change."
                    maxLength: 253
                    type: string
                  differences:
                    description: "How the current plan differs, one sentence each. Absent until the current round has a plan."
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  findings:
                    description: "The earlier round's findings other than notes, as rule ID and address. Absent if unknown."
                    items:
                      maxLength: 600
                      type: string
                    maxItems: 50
                    type: array
                    x-kubernetes-list-type: atomic
                  head:
                    description: "The earlier round's preview commit, if it had a plan."
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  reason:
                    description: Why the current round began.
                    maxLength: 512
                    type: string
                  round:
                    description: "Number of the latest earlier round with a plan or, without one, of the round before."
                    minimum: 1.0
                    type: integer
                  tier:
                    description: Risk tier of the earlier plan.
                    enum:
                    - Critical
                    - High
                    - Low
                    - None
                    - Normal
                    type: string
                type: object
              progress:
                description: Progress of the apply by resource. Set by the apply pod.
                properties:
                  done:
                    description: Number of resources that are done.
                    minimum: 0.0
                    type: integer
                  ended:
                    description: "True if this is the final report. If false on a change that has ended, the apply may have gone further than reported."
                    type: boolean
                  failed:
                    description: Number of resources that have failed.
                    minimum: 0.0
                    type: integer
                  inProgress:
                    description: Number of resources in progress.
                    minimum: 0.0
                    type: integer
                  incomplete:
                    description: Number of resources that were started and not finished when the engine exited.
                    minimum: 0.0
                    type: integer
                  notStarted:
                    description: Number of resources that were not started when the engine exited.
                    minimum: 0.0
                    type: integer
                  pending:
                    description: Number of resources that the running engine has not started yet.
                    minimum: 0.0
                    type: integer
                  reportedAt:
                    description: "When this was reported, in RFC 3339."
                    maxLength: 40
                    type: string
                  resources:
                    description: "The resources, grouped by state. Of more than 100, some of each state are listed."
                    items:
                      properties:
                        action:
                          description: "The planned action: Create, Update, Replace or Delete."
                          enum:
                          - Create
                          - Delete
                          - Forget
                          - Import
                          - Move
                          - Replace
                          - Update
                          type: string
                        address:
                          description: "Address of the resource instance, redacted as in the review."
                          maxLength: 256
                          type: string
                        completedStep:
                          description: "The finished half of an unfinished replacement: Create or Delete."
                          enum:
                          - Create
                          - Delete
                          - Forget
                          - Import
                          - Move
                          - Replace
                          - Update
                          type: string
                        elapsedSeconds:
                          description: "Time spent on the resource, as the engine last reported it."
                          minimum: 0.0
                          type: integer
                        error:
                          description: "The engine's error, redacted. Set when the apply has ended."
                          maxLength: 512
                          type: string
                        state:
                          description: "Incomplete means that the action was started, and the engine exited before its end."
                          enum:
                          - Done
                          - Failed
                          - InProgress
                          - Incomplete
                          - NotStarted
                          - Pending
                          type: string
                      required:
                      - action
                      - address
                      - state
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - reportedAt
                - resources
                type: object
              pullRequest:
                description: "The pull request, where the repository names a forge."
                properties:
                  allowedBy:
                    description: The person who wrote that comment.
                    maxLength: 63
                    type: string
                  allowedCommit:
                    description: The last change commit that a comment allowed to be planned.
                    maxLength: 40
                    type: string
                  branch:
                    description: "Its branch, if Holdpoint opened it. A revision keeps the branch of the change that it supersedes."
                    maxLength: 255
                    type: string
                  comment:
                    description: The id of the comment that shows the plan.
                    minimum: 1.0
                    type: integer
                  draft:
                    description: True while Holdpoint has marked its own pull request as a draft.
                    type: boolean
                  feedback:
                    description: "The newest reviews and comments by people on the roster, oldest first."
                    items:
                      properties:
                        kind:
                          description: "One of approval, request-changes and comment."
                          maxLength: 16
                          type: string
                        line:
                          description: "The line in that file, when the comment was written."
                          minimum: 1.0
                          type: integer
                        path:
                          description: The file that a line comment is on.
                          maxLength: 1024
                          type: string
                        person:
                          description: Name of the person on the roster.
                          maxLength: 63
                          type: string
                        text:
                          description: "The person's text, cut at 2,000 characters."
                          maxLength: 2000
                          type: string
                        time:
                          description: "When it was written, in RFC 3339."
                          maxLength: 40
                          type: string
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-type: atomic
                  linked:
                    description: "True if Holdpoint could not push to the source pull request, and opened its own instead."
                    type: boolean
                  nextActor:
                    description: "Who must act on the problem: platform or, while retries go on, holdpoint."
                    maxLength: 64
                    type: string
                  number:
                    description: Its number on the forge; absent until it is opened.
                    minimum: 1.0
                    type: integer
                  planShownAt:
                    description: "When an author's pull request first showed a plan of this change, in RFC 3339. Earlier approvals do not count."
                    maxLength: 40
                    type: string
                  problem:
                    description: Why the pull request is not up to date.
                    maxLength: 1024
                    type: string
                  replanRound:
                    description: The outdated round for which somebody commented /holdpoint plan.
                    minimum: 1.0
                    type: integer
                  reviewersRound:
                    description: The last round for which reviewers were requested.
                    minimum: 1.0
                    type: integer
                  state:
                    description: Open until Holdpoint has made its last update to the pull request.
                    enum:
                    - Closed
                    - Detached
                    - Merged
                    - Open
                    type: string
                  url:
                    description: Its web page.
                    maxLength: 1024
                    type: string
                  withdrawal:
                    description: "Why the change was withdrawn on the forge, for example because its pull request was closed."
                    maxLength: 1024
                    type: string
                type: object
              queue:
                description: Set while the change waits in the plan queue or is being planned.
                properties:
                  approvedBefore:
                    description: True if the round before had an approval. Such a change is planned before the others.
                    type: boolean
                  position:
                    description: "Position among the waiting changes, where 1 is next. Absent unless the change waits for its turn."
                    minimum: 1.0
                    type: integer
                  since:
                    description: "When the change joined the queue, in RFC 3339."
                    maxLength: 40
                    type: string
                  startedAt:
                    description: "When the change's turn began, in RFC 3339. Absent unless it has its turn."
                    maxLength: 40
                    type: string
                type: object
              recoveryPoints:
                description: "Recovery points of the databases, tables and buckets that the plan destroys. Set by the attestor."
                items:
                  properties:
                    address:
                      description: Address of the resource.
                      maxLength: 512
                      type: string
                    arn:
                      description: ARN of the snapshot or backup.
                      maxLength: 512
                      type: string
                    message:
                      description: "Why no recovery point is available, and what happens next."
                      maxLength: 1024
                      type: string
                    round:
                      description: The round whose plan destroys the resource.
                      type: integer
                    state:
                      description: The apply starts only when every resource's state is Available.
                      enum:
                      - Available
                      - InProgress
                      - Missing
                      - Unknown
                      type: string
                    taken:
                      description: "The time of the data in the recovery point, in RFC 3339."
                      maxLength: 20
                      type: string
                  required:
                  - address
                  - round
                  - state
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              rejections:
                description: "Rejections of this pull request, and of separate changes of the same resources."
                items:
                  properties:
                    blocks:
                      description: "False if it is only named, and prevents auto-approval."
                      type: boolean
                    change:
                      description: The other change that was rejected; absent for this change.
                      maxLength: 253
                      type: string
                    contained:
                      description: "True if that separate change's edit is on the base branch, and this plan contains it."
                      type: boolean
                    difference:
                      description: How the current plan differs from the rejected one.
                      maxLength: 2000
                      type: string
                    leftRoster:
                      description: True if the person is no longer on the roster.
                      type: boolean
                    mayOverrule:
                      description: How many people on the roster could take part in that.
                      type: integer
                    overruledBy:
                      description: "The people who overruled it for this revision, separated by commas."
                      maxLength: 2048
                      type: string
                    person:
                      description: Name of the person on the roster.
                      maxLength: 63
                      type: string
                    pullRequest:
                      description: The number of the pull request that was rejected.
                      type: integer
                    revert:
                      description: "Shell commands that revert the rejected edit, if it is on the base branch."
                      maxLength: 4000
                      type: string
                    revertHere:
                      description: "True if those commands push to this pull request, because a take-in holds all others."
                      type: boolean
                    revised:
                      description: True if the rejected plan was of other edits than the current one.
                      type: boolean
                    round:
                      description: The round that was rejected.
                      minimum: 1.0
                      type: integer
                    separate:
                      description: True if it is of a separate change that acted on the same resources.
                      type: boolean
                    signed:
                      description: "True for a signed tag, which only another signed tag ends."
                      type: boolean
                    stack:
                      description: The stack whose plan was rejected.
                      maxLength: 253
                      type: string
                    toOverrule:
                      description: How many people must approve after the rejection to overrule it.
                      type: integer
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              requeue:
                description: "Set while the apply's Job is replaced: Requested by the operator, then Confirmed by the attestor, which releases no pod of that Job."
                enum:
                - Confirmed
                - Requested
                type: string
              reviewAt:
                description: "Where to review the change: the pull request's URL, or without a forge the branch."
                maxLength: 1024
                type: string
              revisedAt:
                description: "When the requester last pushed other edits or marked the draft ready, in RFC 3339."
                maxLength: 40
                type: string
              round:
                description: Number of the current round. Each new plan starts a new round.
                maximum: 1000.0
                minimum: 1.0
                type: integer
              run:
                description: Reserved. Holdpoint does not set this field.
                properties:
                  attempt:
                    description: Number of the attempt.
                    maximum: 1000.0
                    minimum: 0.0
                    type: integer
                  job:
                    description: Name of the Job.
                    maxLength: 63
                    type: string
                  kind:
                    description: "One of plan, render and apply."
                    maxLength: 16
                    type: string
                  startedAt:
                    description: "When the run started, in RFC 3339."
                    maxLength: 40
                    type: string
                type: object
              stack:
                description: Name of the stack.
                maxLength: 63
                type: string
              staging:
                description: Set by the attestor if the stack names a staging stack.
                properties:
                  appliedAt:
                    description: "When staging applied them, in RFC 3339."
                    maxLength: 40
                    type: string
                  change:
                    description: "The change that applied the shared inputs in staging, as namespace/name."
                    maxLength: 320
                    type: string
                  comparedWith:
                    description: "Set if extraDestroys compares with the plan of this staging change, which is not applied yet."
                    maxLength: 320
                    type: string
                  extraDestroys:
                    description: The first 50 destroys and replacements of this plan that staging did not have.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 51
                    type: array
                    x-kubernetes-list-type: atomic
                  ignoredSkips:
                    description: Why tags to skip staging do not count.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  message:
                    description: The state in a sentence.
                    maxLength: 1024
                    type: string
                  round:
                    description: The round that this describes.
                    minimum: 1.0
                    type: integer
                  skippedBy:
                    description: The people who signed to skip staging. Two are needed.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  soakEnds:
                    description: "When the soak ends, in RFC 3339."
                    maxLength: 40
                    type: string
                  stack:
                    description: Name of the staging stack.
                    maxLength: 63
                    type: string
                  state:
                    description: "NotNeeded, Passed and Skipped let the plan be applied once it is approved."
                    enum:
                    - Invalid
                    - NotNeeded
                    - Passed
                    - Skipped
                    - Soaking
                    - Waiting
                    type: string
                  untested:
                    description: The first 50 changed inputs that staging does not use.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 51
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              stop:
                description: Set by the attestor when a person has stopped the apply.
                properties:
                  kill:
                    description: True if the engine is killed. Otherwise it is interrupted.
                    type: boolean
                  message:
                    description: "Who stopped the apply or killed its engine, and why."
                    maxLength: 320
                    type: string
                  round:
                    description: The round whose apply is stopped.
                    minimum: 1.0
                    type: integer
                type: object
              summary:
                description: "Planned effects, as +create ~update -delete."
                maxLength: 64
                type: string
              tier:
                description: Risk tier of the current plan.
                enum:
                - Critical
                - High
                - Low
                - None
                - Normal
                type: string
              timings:
                description: When each step of the current round was completed. Set by the operator and the attestor.
                items:
                  properties:
                    at:
                      description: "When the step was completed, in RFC 3339 with milliseconds."
                      maxLength: 40
                      type: string
                    step:
                      description: Name of the step.
                      maxLength: 32
                      type: string
                  required:
                  - at
                  - step
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              votes:
                description: "Approvals and rejections in this round, including those that do not count."
                items:
                  properties:
                    decision:
                      description: "One of approve, reject and withdraw; none if the vote does not count."
                      maxLength: 16
                      type: string
                    finding:
                      description: Why the vote does not count.
                      maxLength: 512
                      type: string
                    keptFrom:
                      description: "The earlier round in which this approval was given, if the policy keeps it."
                      minimum: 1.0
                      type: integer
                    object:
                      description: Object ID of the Git tag.
                      maxLength: 40
                      pattern: "^[0-9a-f]{40}$"
                      type: string
                    person:
                      description: Name of the person on the roster.
                      maxLength: 63
                      type: string
                    review:
                      description: "The id of the pull request review, for an approval or rejection made on the forge."
                      minimum: 1.0
                      type: integer
                    tag:
                      description: Name of the Git tag.
                      maxLength: 255
                      type: string
                  required:
                  - person
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              waiting:
                description: "The reason for the message, for programs. Absent once nobody has to act."
                properties:
                  blockedBy:
                    description: "The change that goes first, as namespace/name."
                    maxLength: 320
                    type: string
                  command:
                    description: "The command that ends the wait, unless it follows from the rest of the status."
                    maxLength: 1024
                    type: string
                  reason:
                    description: "The kind of wait, such as Approvals, Line or Pause. Later releases may add reasons."
                    maxLength: 64
                    type: string
                  unmet:
                    description: The branch rules that are not met.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  url:
                    description: "The pull request of that change, or the extra pull request that must be merged."
                    maxLength: 1024
                    type: string
                type: object
            type: object
            description: The observed state of this InfrastructureChange. Written by Holdpoint.
        type: object
        x-kubernetes-validations:
        - message: "holdpoint/F1: a change is immutable once created; set spec.withdrawal and create a new one"
          rule: self.spec.title == oldSelf.spec.title && self.spec.reasoning == oldSelf.spec.reasoning && self.spec.stacks == oldSelf.spec.stacks && has(self.spec.baseBranch) == has(oldSelf.spec.baseBranch) && (!has(self.spec.baseBranch) || self.spec.baseBranch == oldSelf.spec.baseBranch) && self.spec.source == oldSelf.spec.source && has(self.spec.replace) == has(oldSelf.spec.replace) && (!has(self.spec.replace) || self.spec.replace == oldSelf.spec.replace) && has(self.spec.targets) == has(oldSelf.spec.targets) && (!has(self.spec.targets) || self.spec.targets == oldSelf.spec.targets) && has(self.spec.refresh) == has(oldSelf.spec.refresh) && (!has(self.spec.refresh) || self.spec.refresh == oldSelf.spec.refresh) && has(self.spec.intent) == has(oldSelf.spec.intent) && (!has(self.spec.intent) || self.spec.intent == oldSelf.spec.intent) && self.spec.requester == oldSelf.spec.requester && has(self.spec.supersedes) == has(oldSelf.spec.supersedes) && (!has(self.spec.supersedes) || self.spec.supersedes == oldSelf.spec.supersedes) && has(self.spec.draft) == has(oldSelf.spec.draft) && (!has(self.spec.draft) || !self.spec.draft || oldSelf.spec.draft) && (!has(oldSelf.spec.withdrawal) || (has(self.spec.withdrawal) && self.spec.withdrawal == oldSelf.spec.withdrawal))
          reason: FieldValueForbidden
        - message: "holdpoint/F2: this phase transition is not allowed; Holdpoint sets the phase, and status.message says what the change waits for"
          rule: "!has(self.status) || !has(self.status.phase) ? (!has(oldSelf.status) || !has(oldSelf.status.phase)) : (!has(oldSelf.status) || !has(oldSelf.status.phase)) ? self.status.phase == 'Pending' : self.status.phase == oldSelf.status.phase || self.status.phase in {'Pending': ['Open', 'Refused', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Open': ['Planning', 'Refused', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Planning': ['AwaitingApproval', 'Reviewed', 'Drafted', 'Refused', 'Failed', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Refused': ['Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Drafted': ['Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Reviewed': ['Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'AwaitingApproval': ['Approved', 'Rejected', 'Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Rejected': ['AwaitingApproval', 'Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Approved': ['Applying', 'Failed', 'Planning', 'Withdrawn', 'Superseded', 'Expired', 'Merged'],'Applying': ['Applied', 'Failed'],'Applied': [], 'Failed': [], 'Withdrawn': [], 'Superseded': [], 'Expired': [], 'Merged': []}[oldSelf.status.phase]"
          reason: FieldValueForbidden
        - message: "holdpoint/F2: status.round cannot decrease; Holdpoint starts the next round itself"
          rule: '!has(oldSelf.status) || !has(oldSelf.status.round) || (has(self.status) && has(self.status.round) && self.status.round >= oldSelf.status.round)'
          reason: FieldValueForbidden
        - message: "holdpoint/F2: recorded status fields cannot be removed; set spec.withdrawal and create a new change"
          rule: '!has(oldSelf.status) || (has(self.status) && (!has(oldSelf.status.branch) || has(self.status.branch)) && (!has(oldSelf.status.baseCommit) || (has(self.status.baseCommit) && self.status.baseCommit == oldSelf.status.baseCommit)) && (!has(oldSelf.status.plan) || has(self.status.plan)) && (!has(oldSelf.status.approval) || has(self.status.approval)) && (!has(oldSelf.status.order) || has(self.status.order)) && (!has(oldSelf.status.outcome) || has(self.status.outcome)))'
          reason: FieldValueForbidden
        - message: "holdpoint/F3: the approval is not for this plan, head and round, or has too few distinct, unbarred approvers; people approve by signed tags in Git (APPROVE.txt on the change's branch)"
          rule: "!has(self.status) || !has(self.status.phase) || !(self.status.phase in ['Approved', 'Applying', 'Applied']) || (has(self.status.plan) && has(self.status.approval) && !(has(self.spec.draft) && self.spec.draft) && has(self.status.plan.digest) && has(self.status.plan.head) && has(self.status.plan.barred) && has(self.status.approval.planDigest) && has(self.status.approval.head) && has(self.status.approval.round) && has(self.status.approval.required) && has(self.status.approval.approvers) && has(self.status.approval.order) && self.status.approval.planDigest == self.status.plan.digest && self.status.approval.head == self.status.plan.head && self.status.approval.round == self.status.round && self.status.plan.round == self.status.round && size(self.status.approval.approvers) >= self.status.approval.required && self.status.approval.approvers.all(a, self.status.approval.approvers.exists_one(b, b == a) && !(a in self.status.plan.barred)))"
          reason: FieldValueForbidden
        - message: "holdpoint/F4: a round's plan cannot be changed; set spec.withdrawal and create a new change"
          rule: '!has(oldSelf.status) || !has(oldSelf.status.plan) || !has(self.status) || !has(self.status.plan) || self.status.plan == oldSelf.status.plan || self.status.plan.round > oldSelf.status.plan.round || (has(self.spec.draft) && has(oldSelf.status.draft) && oldSelf.status.phase == ''Planning'' && self.status.plan.round == oldSelf.status.plan.round && self.status.plan.digest == oldSelf.status.plan.digest)'
          reason: FieldValueForbidden
        - message: "holdpoint/F4: a round's approval cannot be changed; withdraw the change if it must not be applied"
          rule: '!has(oldSelf.status) || !has(oldSelf.status.approval) || !has(self.status) || !has(self.status.approval) || self.status.approval == oldSelf.status.approval || self.status.approval.round > oldSelf.status.approval.round'
          reason: FieldValueForbidden
        description: "A proposed edit to one or more stacks. Holdpoint plans it, collects approvals and applies the approved plan."
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

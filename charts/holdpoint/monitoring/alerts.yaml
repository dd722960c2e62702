# Prometheus alert rules. docs/operate/monitoring.md says what to do about each.
groups:
- name: holdpoint
  rules:
  - alert: HoldpointAdmissionPolicyOff
    expr: max(holdpoint_rules_trouble) > 0
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: An admission policy is off or was altered, so applies have stopped.
      description: Run `holdpoint doctor`. The metric holdpoint_rule_trouble names the policy.
  - alert: HoldpointCanarySilent
    expr: absent(holdpoint_rules_trouble) or time() - max(holdpoint_rules_looked_timestamp_seconds) > 300
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: The canary does not check the admission policies, so applies have stopped.
      description: Read `kubectl logs -n holdpoint-system deploy/canary`.
  - alert: HoldpointNoLeader
    expr: absent(holdpoint_leader{role="operator"} == 1)
    for: 5m
    labels: {severity: critical, role: operator}
    annotations:
      summary: No replica of the operator is the leader, so no change is planned or applied.
      description: Read `kubectl logs -n holdpoint-system deploy/operator`.
  - alert: HoldpointNoLeader
    expr: absent(holdpoint_leader{role="attestor"} == 1)
    for: 5m
    labels: {severity: critical, role: attestor}
    annotations:
      summary: No replica of the attestor is the leader, so no approval is counted.
      description: Read `kubectl logs -n holdpoint-system deploy/attestor`.
  - alert: HoldpointRepositoryStopped
    expr: max by (repository) (holdpoint_repository_stopped) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: The ledger of {{ $labels.repository }} is invalid or has lost entries, so nothing is approved or applied.
      description: Run `holdpoint doctor`, which prints the commands that restore it.
  - alert: HoldpointAlarm
    # The second half finds an alarm that a new pod raised before its first scrape.
    expr: >-
      sum by (role) (increase(holdpoint_alarms_total[30m]) > 0
      or (holdpoint_alarms_total > 0 unless holdpoint_alarms_total offset 30m)) > 0
    labels: {severity: critical}
    annotations:
      summary: The {{ $labels.role }} raised an alarm, such as a forged plan or a ledger that does not verify.
      description: Read `kubectl get events -A --field-selector reason=Alarm`, and approve nothing that they name.
  - alert: HoldpointApplyFailed
    expr: sum(increase(holdpoint_changes_ended_total{phase="Failed"}[30m])) > 0
    labels: {severity: warning}
    annotations:
      summary: A change has failed.
      description: Find it with `kubectl get ichg -A`. Its status says whether resources were changed.
  - alert: HoldpointChangesStalled
    expr: max(holdpoint_changes_stalled) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Changes wait for an administrator ({{ $value }}).
      description: In `kubectl get ichg -A`, their next actor is platform, and their message names the cause.
  - alert: HoldpointStackLockedLong
    expr: max by (stack) (holdpoint_stack_lock_age_seconds) > 7200
    labels: {severity: warning}
    annotations:
      summary: Stack {{ $labels.stack }} has been locked for more than two hours.
      description: Its apply is still running, or the apply's pod was lost. Other changes of this stack wait.
  - alert: HoldpointApplyUnmerged
    expr: max by (stack) (holdpoint_stack_unmerged) > 0
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: An applied change of stack {{ $labels.stack }} has not been merged for an hour.
      description: The stack is not planned until then. Check that the operator may push to the base branch.
  - alert: HoldpointForgeErrors
    expr: >-
      sum by (role) (rate(holdpoint_forge_requests_total{code=~"error|401|403|429|5.."}[10m]))
      / sum by (role) (rate(holdpoint_forge_requests_total[10m])) > 0.5
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Most forge requests of the {{ $labels.role }} fail.
      description: Check the forge, the role's token and its rate limit.
  - alert: HoldpointStorageNearlyFull
    expr: sum(max by (kind) (holdpoint_custody_bytes)) / max(holdpoint_custody_budget_bytes) > 0.8
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: States and plans use {{ $value | humanizePercentage }} of their storage.
      description: Raise the chart value custodyMegabytes, or withdraw changes that are not needed.
  - alert: HoldpointRetentionSilent
    expr: >-
      absent(holdpoint_retention_looked_timestamp_seconds)
      or time() - max(holdpoint_retention_looked_timestamp_seconds) > 1800
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Retention does not run, so old plans are not deleted.
      description: Read `kubectl logs -n holdpoint-system deploy/retention`.
  - alert: HoldpointStackDrifted
    expr: max by (stack) (holdpoint_drift_resources) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Resources of the stack {{ $labels.stack }} differ from its configuration.
      description: Read the stack's drift issue, or `kubectl describe infrastructurestack {{ $labels.stack }}`.
  - alert: HoldpointDriftUnknown
    expr: max by (stack) (holdpoint_drift_unknown) > 0
    for: 2h
    labels: {severity: warning}
    annotations:
      summary: The drift check of the stack {{ $labels.stack }} fails or does not run.
      description: Read the condition Drifted in `kubectl describe infrastructurestack {{ $labels.stack }}`.
  - alert: HoldpointStateNotCopied
    expr: max by (stack) (holdpoint_stack_state_uncopied) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The state of the stack {{ $labels.stack }} cannot be copied off the cluster, so its applies wait.
      description: Read the condition StateCopied in `kubectl describe infrastructurestack {{ $labels.stack }}`.
  - alert: HoldpointBackendHeld
    expr: max by (stack) (holdpoint_stack_backend_held) > 0
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: The S3 backend of the stack {{ $labels.stack }} is not current or not under Holdpoint's lock, so its applies wait.
      description: Read the condition BackendKept in `kubectl describe infrastructurestack {{ $labels.stack }}`.
  - alert: HoldpointRestoreDrillFailed
    expr: max by (stack) (holdpoint_stack_restore_drill_failed) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The restore drill of the stack {{ $labels.stack }} failed or could not run.
      description: Read the condition RestoreDrillPassed in `kubectl describe infrastructurestack {{ $labels.stack }}`.

# For `promtool test rules`. MonitoringChartTest puts the rules that Helm rendered beside this file.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
- name: a healthy installation with standbys, an old alarm and a short apply fires nothing
  interval: 1m
  input_series:
  - {series: 'holdpoint_rules_trouble', values: '0x100 1 1 0x30'}
  - {series: 'holdpoint_rules_looked_timestamp_seconds', values: '0+60x130'}
  - {series: 'holdpoint_retention_looked_timestamp_seconds', values: '0+60x130'}
  - {series: 'holdpoint_leader{role="operator",pod="a"}', values: '1x100 stale'}
  - {series: 'holdpoint_leader{role="operator",pod="b"}', values: '0x101 1x30'}
  - {series: 'holdpoint_leader{role="attestor",pod="c"}', values: '1x130'}
  - {series: 'holdpoint_leader{role="attestor",pod="d"}', values: '0x130'}
  - {series: 'holdpoint_alarms_total{role="attestor"}', values: '0x10 1x120'}
  - {series: 'holdpoint_changes_ended_total{phase="Failed"}', values: '0x10 1x120'}
  - {series: 'holdpoint_changes_ended_total{phase="Applied"}', values: '0+1x130'}
  - {series: 'holdpoint_changes_stalled', values: '0x95 1x10 0x30'}
  - {series: 'holdpoint_stack_lock_age_seconds{stack="shop"}', values: '_x90 0+60x30'}
  - {series: 'holdpoint_stack_unmerged{stack="web"}', values: '_x90 1x30'}
  - {series: 'holdpoint_forge_requests_total{role="operator",code="304"}', values: '0+30x130'}
  - {series: 'holdpoint_forge_requests_total{role="operator",code="404"}', values: '0+90x130'}
  - {series: 'holdpoint_forge_requests_total{role="operator",code="502"}', values: '0+1x130'}
  - {series: 'holdpoint_custody_bytes{kind="state"}', values: '60x130'}
  - {series: 'holdpoint_custody_bytes{kind="plan"}', values: '10x130'}
  - {series: 'holdpoint_custody_budget_bytes', values: '100x130'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 103m, exp_samples: []}
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 106m, exp_samples: []}

- name: without any pod, the silence is reported
  interval: 1m
  input_series: [{series: up, values: '0x30'}]
  promql_expr_test:
  - expr: 'count by (alertname, role) (ALERTS{alertstate="firing"})'
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="HoldpointCanarySilent"}', value: 1}
    - {labels: '{alertname="HoldpointNoLeader",role="operator"}', value: 1}
    - {labels: '{alertname="HoldpointNoLeader",role="attestor"}', value: 1}
    - {labels: '{alertname="HoldpointRetentionSilent"}', value: 1}

- name: each problem fires its alert once
  interval: 1m
  input_series:
  - {series: 'holdpoint_rules_trouble', values: '2x130'}
  - {series: 'holdpoint_rules_looked_timestamp_seconds', values: '60x130'}
  - {series: 'holdpoint_retention_looked_timestamp_seconds', values: '60x130'}
  - {series: 'holdpoint_leader{role="operator",pod="a"}', values: '1x130'}
  - {series: 'holdpoint_leader{role="attestor",pod="c"}', values: '0x130'}
  - {series: 'holdpoint_leader{role="attestor",pod="d"}', values: '0x130'}
  - {series: 'holdpoint_alarms_total{role="attestor"}', values: '0x115 1x15'}
  # Raised before the pod's first scrape.
  - {series: 'holdpoint_alarms_total{role="operator"}', values: '_x115 1x15'}
  - {series: 'holdpoint_changes_ended_total{phase="Failed"}', values: '0x115 1x15'}
  - {series: 'holdpoint_changes_stalled', values: '1x130'}
  - {series: 'holdpoint_repository_stopped{repository="infra"}', values: '1x130'}
  - {series: 'holdpoint_stack_lock_age_seconds{stack="shop"}', values: '0+60x130'}
  - {series: 'holdpoint_stack_unmerged{stack="web"}', values: '1x130'}
  - {series: 'holdpoint_forge_requests_total{role="operator",code="200"}', values: '0+1x130'}
  - {series: 'holdpoint_forge_requests_total{role="operator",code="error"}', values: '0+2x130'}
  - {series: 'holdpoint_custody_bytes{kind="state"}', values: '60x130'}
  - {series: 'holdpoint_custody_bytes{kind="plan"}', values: '25x130'}
  - {series: 'holdpoint_custody_budget_bytes', values: '100x130'}
  promql_expr_test:
  - expr: 'count by (alertname, role, stack) (ALERTS{alertstate="firing"})'
    eval_time: 125m
    exp_samples:
    - {labels: '{alertname="HoldpointAdmissionPolicyOff"}', value: 1}
    - {labels: '{alertname="HoldpointCanarySilent"}', value: 1}
    - {labels: '{alertname="HoldpointNoLeader",role="attestor"}', value: 1}
    - {labels: '{alertname="HoldpointAlarm",role="attestor"}', value: 1}
    - {labels: '{alertname="HoldpointAlarm",role="operator"}', value: 1}
    - {labels: '{alertname="HoldpointApplyFailed"}', value: 1}
    - {labels: '{alertname="HoldpointRepositoryStopped"}', value: 1}
    - {labels: '{alertname="HoldpointChangesStalled"}', value: 1}
    - {labels: '{alertname="HoldpointStackLockedLong",stack="shop"}', value: 1}
    - {labels: '{alertname="HoldpointApplyUnmerged",stack="web"}', value: 1}
    - {labels: '{alertname="HoldpointForgeErrors",role="operator"}', value: 1}
    - {labels: '{alertname="HoldpointStorageNearlyFull"}', value: 1}
    - {labels: '{alertname="HoldpointRetentionSilent"}', value: 1}

- name: lasting drift and failing drift checks are reported, and a check that recovers is not
  interval: 1m
  input_series:
  - {series: 'holdpoint_drift_resources{stack="shop"}', values: '2x130'}
  - {series: 'holdpoint_drift_resources{stack="web"}', values: '0x130'}
  - {series: 'holdpoint_drift_unknown{stack="shop"}', values: '0x60 1x70'}
  - {series: 'holdpoint_drift_unknown{stack="web"}', values: '1x130'}
  promql_expr_test:
  - expr: 'count by (alertname, stack) (ALERTS{alertstate="firing", alertname=~".*Drift.*"})'
    eval_time: 125m
    exp_samples:
    - {labels: '{alertname="HoldpointStackDrifted",stack="shop"}', value: 1}
    - {labels: '{alertname="HoldpointDriftUnknown",stack="web"}', value: 1}

- name: a held backend is reported within five minutes, and one failed request is not
  interval: 1m
  input_series:
  - {series: 'holdpoint_stack_backend_held{stack="shop"}', values: '1x10'}
  - {series: 'holdpoint_stack_backend_held{stack="web"}', values: '0 0 0 1 0x6'}
  promql_expr_test:
  - expr: 'count by (alertname, stack) (ALERTS{alertstate="firing", stack!=""})'
    eval_time: 3m
    exp_samples:
    - {labels: '{alertname="HoldpointBackendHeld",stack="shop"}', value: 1}

- name: lasting failures of copies and drills are reported, and a short outage of the bucket is not
  interval: 1m
  input_series:
  - {series: 'holdpoint_stack_state_uncopied{stack="shop"}', values: '1x30'}
  - {series: 'holdpoint_stack_state_uncopied{stack="web"}', values: '0x20 1x10'}
  - {series: 'holdpoint_stack_restore_drill_failed{stack="shop"}', values: '0x30'}
  - {series: 'holdpoint_stack_restore_drill_failed{stack="web"}', values: '1x30'}
  promql_expr_test:
  - expr: 'count by (alertname, stack) (ALERTS{alertstate="firing", stack!=""})'
    eval_time: 25m
    exp_samples:
    - {labels: '{alertname="HoldpointStateNotCopied",stack="shop"}', value: 1}
    - {labels: '{alertname="HoldpointRestoreDrillFailed",stack="web"}', value: 1}

# yaml-language-server: $schema=../schema.json
# Types of monitoring and on-call services.
# Sources: the documentation of DataDog/datadog 4.19, grafana/grafana (August 2026), newrelic/newrelic 3.94,
# jianyuan/sentry (July 2026), PagerDuty/pagerduty 3.32 and opsgenie/opsgenie 0.6. The classes are model-labelled.

# Datadog
datadog_api_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
datadog_application_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
datadog_authn_mapping: {holds: identity}
datadog_cost_budget: {holds: nothing}
datadog_dashboard: {holds: nothing}
datadog_dashboard_json: {holds: nothing}
datadog_dashboard_list: {holds: nothing}
datadog_dashboard_v2: {holds: nothing}
datadog_datastore: {holds: data, restore: "an export that was made before"}
datadog_downtime: {holds: actor, acts: {scope: {unsafe: "\\*"}}, effect: monitors are muted for every scope during the downtime}
datadog_incident_notification_rule: {holds: routing}
datadog_incident_notification_template: {holds: nothing}
datadog_integration_aws_account: {holds: actor}
datadog_integration_aws_event_bridge: {holds: actor}
datadog_integration_azure: {holds: actor}
datadog_integration_cloudflare_account: {holds: actor}
datadog_integration_confluent_account: {holds: actor}
datadog_integration_confluent_resource: {holds: actor}
datadog_integration_fastly_account: {holds: actor}
datadog_integration_fastly_service: {holds: actor}
datadog_integration_gcp: {holds: actor}
datadog_integration_gcp_sts: {holds: actor}
datadog_integration_ms_teams_tenant_based_handle: {holds: routing}
datadog_integration_ms_teams_workflows_webhook_handle: {holds: routing}
datadog_integration_opsgenie_service_object: {holds: routing}
datadog_integration_pagerduty: {holds: routing}
datadog_integration_pagerduty_service_object: {holds: routing}
datadog_integration_slack_channel: {holds: routing}
datadog_ip_allowlist: {holds: network}
datadog_logs_custom_destination: {holds: actor}
datadog_logs_custom_pipeline: {holds: actor}
datadog_logs_integration_pipeline: {holds: actor}
datadog_logs_metric: {holds: nothing}
datadog_logs_pipeline_order: {holds: nothing}
datadog_logs_restriction_query: {holds: identity}
datadog_metric_metadata: {holds: nothing}
datadog_metric_tag_configuration: {holds: nothing}
datadog_monitor: {holds: actor}
datadog_monitor_config_policy: {holds: nothing}
datadog_monitor_json: {holds: actor}
datadog_monitor_notification_rule: {holds: routing}
datadog_on_call_escalation_policy: {holds: routing}
datadog_on_call_schedule: {holds: routing}
datadog_on_call_team_routing_rules: {holds: routing}
datadog_on_call_user_notification_channel: {holds: routing}
datadog_on_call_user_notification_rule: {holds: routing}
datadog_powerpack: {holds: nothing}
datadog_powerpack_v2: {holds: nothing}
datadog_restriction_policy: {holds: identity}
datadog_role: {holds: identity}
datadog_rum_metric: {holds: nothing}
datadog_security_monitoring_default_rule: {holds: actor}
datadog_security_monitoring_rule_json: {holds: actor}
datadog_security_monitoring_suppression: {holds: actor}
datadog_security_notification_rule: {holds: routing}
datadog_service_access_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
datadog_service_account: {holds: identity}
datadog_service_account_application_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
datadog_service_definition_yaml: {holds: nothing}
datadog_service_level_objective: {holds: nothing}
datadog_slo_correction: {holds: nothing}
datadog_software_catalog: {holds: nothing}
datadog_spans_metric: {holds: nothing}
datadog_synthetics_concurrency_cap: {holds: nothing}
datadog_synthetics_global_variable: {holds: nothing, where: {secure: {"true": secrets}, is_totp: {"true": secrets}, is_fido: {"true": secrets}}}
datadog_synthetics_suite: {holds: actor}
datadog_synthetics_test: {holds: actor}
datadog_team: {holds: identity}
datadog_team_hierarchy_links: {holds: identity}
datadog_team_link: {holds: nothing}
datadog_team_membership: {holds: identity}
datadog_team_notification_rule: {holds: routing}
datadog_team_permission_setting: {holds: identity}
datadog_user: {holds: identity}
datadog_user_role: {holds: identity}
datadog_webhook: {holds: actor}
datadog_webhook_custom_variable: {holds: nothing, where: {is_secret: {"true": secrets}}}

# Grafana
grafana_annotation: {holds: nothing}
grafana_apps_dashboard_dashboard_v1beta1: {holds: nothing}
grafana_apps_dashboard_dashboard_v2: {holds: nothing}
grafana_apps_dashboard_dashboard_v2beta1: {holds: nothing}
grafana_cloud_access_policy: {holds: identity}
grafana_cloud_access_policy_rotating_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
grafana_cloud_access_policy_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
grafana_cloud_org_member: {holds: identity, privileges: {role: {unsafe: Admin}}}
grafana_cloud_provider_aws_account: {holds: identity}
grafana_cloud_provider_aws_cloudwatch_scrape_job: {holds: actor}
grafana_cloud_provider_aws_resource_metadata_scrape_job: {holds: actor}
grafana_cloud_stack: {holds: data, identity: [slug], restore: "nothing; its metrics, logs and dashboards are deleted with it"}
grafana_cloud_stack_service_account: {holds: identity, privileges: {role: {unsafe: Admin}}}
grafana_cloud_stack_service_account_rotating_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
grafana_cloud_stack_service_account_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
grafana_connections_metrics_endpoint_scrape_job: {holds: actor}
grafana_contact_point: {holds: routing}
grafana_dashboard: {holds: nothing}
grafana_dashboard_permission: {holds: identity}
grafana_dashboard_permission_item: {holds: identity}
grafana_dashboard_public: {holds: routing, exposures: {is_enabled: {unsafe: "true"}}}
grafana_data_source: {holds: routing}
grafana_data_source_cache_config: {holds: nothing}
grafana_data_source_config: {holds: routing}
grafana_data_source_permission: {holds: identity}
grafana_data_source_permission_item: {holds: identity}
grafana_fleet_management_pipeline: {holds: actor}
grafana_folder_permission: {holds: identity}
grafana_folder_permission_item: {holds: identity}
grafana_library_panel: {holds: nothing}
grafana_machine_learning_alert: {holds: actor}
grafana_machine_learning_holiday: {holds: nothing}
grafana_message_template: {holds: nothing}
grafana_mute_timing: {holds: routing}
grafana_notification_policy: {holds: routing}
grafana_oncall_escalation: {holds: routing}
grafana_oncall_escalation_chain: {holds: routing}
grafana_oncall_on_call_shift: {holds: routing}
grafana_oncall_outgoing_webhook: {holds: actor}
grafana_oncall_route: {holds: routing}
grafana_oncall_schedule: {holds: routing}
grafana_oncall_user_notification_rule: {holds: routing}
grafana_organization: {holds: data, restore: "a backup of Grafana's database"}
grafana_organization_preferences: {holds: nothing}
grafana_playlist: {holds: nothing}
grafana_report: {holds: actor}
grafana_role: {holds: identity}
grafana_role_assignment: {holds: identity}
grafana_role_assignment_item: {holds: identity}
grafana_rule_group: {holds: actor}
grafana_service_account: {holds: identity, privileges: {role: {unsafe: Admin}}}
grafana_service_account_permission: {holds: identity}
grafana_service_account_permission_item: {holds: identity}
grafana_service_account_rotating_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
grafana_service_account_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
grafana_slo: {holds: nothing}
grafana_synthetic_monitoring_check: {holds: actor}
grafana_synthetic_monitoring_check_alerts: {holds: actor}
grafana_team: {holds: identity}
grafana_team_external_group: {holds: identity}
grafana_user: {holds: identity, privileges: {is_admin: {unsafe: "true"}}}

# New Relic
newrelic_alert_channel: {holds: routing}
newrelic_alert_compound_condition: {holds: actor}
newrelic_alert_condition: {holds: actor}
newrelic_alert_muting_rule: {holds: actor}
newrelic_alert_policy_channel: {holds: routing}
newrelic_api_access_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
newrelic_cloud_aws_integrations: {holds: actor}
newrelic_cloud_aws_link_account: {holds: identity}
newrelic_cloud_azure_integrations: {holds: actor}
newrelic_cloud_azure_link_account: {holds: identity}
newrelic_cloud_gcp_integrations: {holds: actor}
newrelic_cloud_gcp_link_account: {holds: identity}
newrelic_entity_tags: {holds: nothing}
newrelic_events_to_metrics_rule: {holds: nothing}
newrelic_group: {holds: identity}
newrelic_infra_alert_condition: {holds: actor}
newrelic_key_transaction: {holds: nothing}
newrelic_log_parsing_rule: {holds: actor}
newrelic_monitor_downtime: {holds: actor}
newrelic_notification_channel: {holds: routing}
newrelic_notification_destination: {holds: routing}
newrelic_nrql_alert_condition: {holds: actor}
newrelic_one_dashboard: {holds: nothing}
newrelic_one_dashboard_json: {holds: nothing}
newrelic_one_dashboard_raw: {holds: nothing}
newrelic_service_level: {holds: nothing}
newrelic_synthetics_alert_condition: {holds: actor}
newrelic_synthetics_broken_links_monitor: {holds: actor}
newrelic_synthetics_cert_check_monitor: {holds: actor}
newrelic_synthetics_monitor: {holds: actor}
newrelic_synthetics_multilocation_alert_condition: {holds: actor}
newrelic_synthetics_script_monitor: {holds: actor}
newrelic_synthetics_step_monitor: {holds: actor}
newrelic_user: {holds: identity}
newrelic_workflow: {holds: routing}
newrelic_workload: {holds: nothing}

# Sentry
sentry_alert: {holds: actor}
sentry_all_projects_spike_protection: {holds: nothing}
sentry_dashboard: {holds: nothing}
sentry_integration_opsgenie: {holds: routing}
sentry_integration_pagerduty: {holds: routing}
sentry_issue_alert: {holds: actor}
sentry_metric_alert: {holds: actor}
sentry_notification_action: {holds: actor}
sentry_organization: {holds: data, restore: "nothing; its projects are deleted with it"}
sentry_organization_code_mapping: {holds: nothing}
sentry_organization_member: {holds: identity, privileges: {role: {unsafe: [owner, manager, admin]}}}
sentry_project: {holds: data, restore: "nothing; its events are deleted with it", routine: [digests_max_delay, digests_min_delay, name, platform, resolve_age, teams]}
sentry_project_ownership: {holds: routing}
sentry_project_spike_protection: {holds: nothing}
sentry_project_symbol_source: {holds: nothing}
sentry_team: {holds: identity}
sentry_team_member: {holds: identity}

# PagerDuty
pagerduty_addon: {holds: nothing}
pagerduty_alert_grouping_setting: {holds: nothing}
pagerduty_business_service: {holds: nothing}
pagerduty_business_service_subscriber: {holds: routing}
pagerduty_escalation_policy: {holds: routing}
pagerduty_event_orchestration: {holds: secrets, restore: "creating it again; it gets another key, which each sender needs"}
pagerduty_event_orchestration_global: {holds: routing}
pagerduty_event_orchestration_integration: {holds: secrets, restore: "creating it again; it gets another key, which each sender needs"}
pagerduty_event_orchestration_router: {holds: routing}
pagerduty_event_orchestration_service: {holds: routing}
pagerduty_event_orchestration_unrouted: {holds: routing}
pagerduty_event_rule: {holds: routing}
pagerduty_extension: {holds: actor}
pagerduty_extension_servicenow: {holds: actor}
pagerduty_incident_workflow: {holds: actor}
pagerduty_incident_workflow_trigger: {holds: actor}
pagerduty_jira_cloud_account_mapping_rule: {holds: actor}
pagerduty_maintenance_window: {holds: actor}
pagerduty_response_play: {holds: actor}
pagerduty_ruleset: {holds: secrets, restore: "creating it again; it gets another key, which each sender needs"}
pagerduty_ruleset_rule: {holds: routing}
pagerduty_schedule: {holds: routing}
pagerduty_schedulev2: {holds: routing}
pagerduty_service: {holds: data, restore: "creating it again, without its incidents and with other integration keys", routine: [acknowledgement_timeout, alert_creation, alert_grouping, alert_grouping_parameters, alert_grouping_timeout, auto_pause_notifications_parameters, auto_resolve_timeout, escalation_policy, incident_urgency_rule, name, response_play, scheduled_actions, support_hours]}
pagerduty_service_dependency: {holds: nothing}
pagerduty_service_event_rule: {holds: routing}
pagerduty_service_integration: {holds: secrets, restore: "creating it again; it gets another key, which each sender needs"}
pagerduty_slack_connection: {holds: routing}
pagerduty_tag: {holds: nothing}
pagerduty_tag_assignment: {holds: nothing}
pagerduty_team: {holds: identity}
pagerduty_team_membership: {holds: identity}
pagerduty_user: {holds: identity, privileges: {role: {unsafe: [admin, owner]}}}
pagerduty_user_contact_method: {holds: routing}
pagerduty_user_handoff_notification_rule: {holds: routing}
pagerduty_user_notification_rule: {holds: routing}
pagerduty_webhook_subscription: {holds: actor}

# Opsgenie
opsgenie_alert_policy: {holds: routing}
opsgenie_api_integration: {holds: secrets, restore: "creating it again; it gets another key, which each sender needs"}
opsgenie_custom_role: {holds: identity}
opsgenie_email_integration: {holds: routing}
opsgenie_escalation: {holds: routing}
opsgenie_heartbeat: {holds: actor}
opsgenie_incident_template: {holds: nothing}
opsgenie_integration_action: {holds: routing}
opsgenie_maintenance: {holds: actor}
opsgenie_notification_policy: {holds: routing}
opsgenie_notification_rule: {holds: routing}
opsgenie_schedule: {holds: routing}
opsgenie_schedule_rotation: {holds: routing}
opsgenie_service: {holds: nothing}
opsgenie_service_incident_rule: {holds: routing}
opsgenie_team_routing_rule: {holds: routing}
opsgenie_user: {holds: identity, privileges: {role: {unsafe: [Admin, Owner]}}}
opsgenie_user_contact: {holds: routing}

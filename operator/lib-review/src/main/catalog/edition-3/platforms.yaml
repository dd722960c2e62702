# yaml-language-server: $schema=../schema.json
# Types of application, code and login platforms.
# Sources: the documentation of hashicorp/kubernetes 3.2, integrations/github (August 2026), hashicorp/tfe 0.80, okta/okta 6.12,
# auth0/auth0 1.55, cloudfoundry/cloudfoundry (July 2026), cloudfoundry-community/cloudfoundry (January 2025),
# terraform-provider-openstack/openstack 3.4 and flovouin/metabase 0.15, and the schema of kubernetes 3.1. The classes are model-labelled.

# Kubernetes
kubernetes_default_service_account: {holds: identity}
kubernetes_default_service_account_v1: {holds: identity}
kubernetes_endpoint_slice_v1: {holds: routing}
kubernetes_endpoints: {holds: routing}
kubernetes_endpoints_v1: {holds: routing}
kubernetes_horizontal_pod_autoscaler: {holds: actor}
kubernetes_horizontal_pod_autoscaler_v1: {holds: actor}
kubernetes_horizontal_pod_autoscaler_v2beta2: {holds: actor}
kubernetes_ingress_class: {holds: routing}
kubernetes_ingress_class_v1: {holds: routing}
kubernetes_limit_range: {holds: nothing}
kubernetes_limit_range_v1: {holds: nothing}
kubernetes_priority_class: {holds: nothing}
kubernetes_priority_class_v1: {holds: nothing}
kubernetes_resource_quota: {holds: nothing}
kubernetes_resource_quota_v1: {holds: nothing}
kubernetes_runtime_class_v1: {holds: nothing}

# GitHub
github_actions_environment_variable: {holds: nothing}
github_actions_organization_oidc_subject_claim_customization_template: {holds: identity}
github_actions_organization_secret_repositories: {holds: identity}
github_actions_organization_secret_repository: {holds: identity}
github_actions_organization_variable: {holds: nothing}
github_actions_organization_variable_repositories: {holds: identity}
github_actions_organization_variable_repository: {holds: identity}
github_actions_organization_workflow_permissions: {holds: identity, privileges: {default_workflow_permissions: {unsafe: write}, can_approve_pull_request_reviews: {unsafe: "true"}}}
github_actions_repository_access_level: {holds: identity}
github_actions_repository_oidc_subject_claim_customization_template: {holds: identity}
github_actions_repository_permissions: {holds: identity}
github_actions_runner_group: {holds: identity}
github_actions_variable: {holds: nothing}
github_app_installation_repositories: {holds: identity}
github_app_installation_repository: {holds: identity}
github_codespaces_organization_secret_repositories: {holds: identity}
github_dependabot_organization_secret_repositories: {holds: identity}
github_dependabot_organization_secret_repository: {holds: identity}
github_emu_group_mapping: {holds: identity}
github_organization_block: {holds: identity}
github_organization_custom_role: {holds: identity}
github_organization_repository_role: {holds: identity}
github_organization_security_manager: {holds: identity}
github_organization_webhook: {holds: actor, acts: {configuration.url: {unsafe: "*"}}, effect: the organization's events are sent to that URL}
github_repository_autolink_reference: {holds: nothing}
github_repository_dependabot_security_updates: {holds: nothing}
github_repository_deployment_branch_policy: {holds: identity}
github_repository_environment_deployment_policy: {holds: identity}
github_repository_topics: {holds: nothing}
github_repository_vulnerability_alerts: {holds: nothing}
github_team_settings: {holds: nothing}
github_team_sync_group_mapping: {holds: identity}
github_workflow_repository_permissions: {holds: identity, privileges: {default_workflow_permissions: {unsafe: write}, can_approve_pull_request_reviews: {unsafe: "true"}}}

# HCP Terraform
tfe_agent_pool_allowed_projects: {holds: identity}
tfe_agent_pool_allowed_workspaces: {holds: identity}
tfe_agent_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
tfe_audit_trail_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
tfe_notification_configuration: {holds: actor}
tfe_organization: {holds: data, identity: [name], restore: "nothing; its workspaces and their states are deleted with it"}
tfe_organization_membership: {holds: identity}
tfe_organization_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
tfe_policy_set_parameter: {holds: nothing, where: {sensitive: {"true": secrets}}}
tfe_project: {holds: actor, acts: {auto_destroy_activity_duration: {unsafe: "?*"}}, effect: the infrastructure of the project's workspaces is destroyed after that long without activity}
tfe_project_notification_configuration: {holds: actor}
tfe_project_variable_set: {holds: nothing}
tfe_run_trigger: {holds: actor}
tfe_team: {holds: identity}
tfe_team_access: {holds: identity, privileges: {access: {unsafe: admin}}}
tfe_team_member: {holds: identity}
tfe_team_members: {holds: identity}
tfe_team_notification_configuration: {holds: actor}
tfe_team_organization_member: {holds: identity}
tfe_team_organization_members: {holds: identity}
tfe_team_project_access: {holds: identity, privileges: {access: {unsafe: [admin, maintain]}}}
tfe_team_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
tfe_variable: {holds: nothing, where: {sensitive: {"true": secrets}}}
tfe_workspace: {holds: data, restore: "a copy of its state", routine: [assessments_enabled, file_triggers_enabled, name, queue_all_runs, speculative_enabled, structured_run_output_enabled, tag_names, terraform_version, trigger_patterns, trigger_prefixes]}
tfe_workspace_variable_set: {holds: nothing}

# Okta
okta_app_access_policy_assignment: {holds: identity}
okta_app_bookmark: {holds: nothing}
okta_app_group_assignment: {holds: identity}
okta_app_group_assignments: {holds: identity}
okta_app_oauth: {holds: secrets, restore: "creating it again; it gets another ID and other keys, which each client needs"}
okta_app_oauth_api_scope: {holds: identity, privileges: {scopes: {unsafe: "*.manage"}}}
okta_app_oauth_post_logout_redirect_uri: {holds: identity}
okta_app_oauth_redirect_uri: {holds: identity}
okta_app_saml: {holds: keys, restore: "creating it again; it gets another ID and other keys, which each client needs"}
okta_auth_server: {holds: keys, restore: "creating it again; it gets another ID and other keys, which each client needs"}
okta_auth_server_claim: {holds: identity}
okta_auth_server_claim_default: {holds: identity}
okta_auth_server_policy: {holds: identity}
okta_auth_server_policy_rule: {holds: identity}
okta_auth_server_scope: {holds: identity}
okta_email_template_settings: {holds: nothing}
okta_group: {holds: identity}
okta_group_memberships: {holds: identity}
okta_group_rule: {holds: identity}
okta_network_zone: {holds: network}
okta_template_sms: {holds: nothing}
okta_theme: {holds: nothing}
okta_trusted_origin: {holds: identity}
okta_user_group_memberships: {holds: identity}

# Auth0
auth0_action: {holds: actor}
auth0_branding: {holds: nothing}
auth0_branding_theme: {holds: nothing}
auth0_client: {holds: secrets, restore: "creating it again; it gets another ID and secret, which the application needs"}
auth0_client_grant: {holds: identity}
auth0_connection_client: {holds: identity}
auth0_connection_clients: {holds: identity}
auth0_custom_domain: {holds: routing}
auth0_email_provider: {holds: routing}
auth0_email_template: {holds: nothing}
auth0_log_stream: {holds: actor}
auth0_organization_connection: {holds: identity}
auth0_organization_connections: {holds: identity}
auth0_organization_member: {holds: identity}
auth0_organization_member_role: {holds: identity}
auth0_organization_member_roles: {holds: identity}
auth0_organization_members: {holds: identity}
auth0_pages: {holds: nothing}
auth0_prompt: {holds: nothing}
auth0_prompt_custom_text: {holds: nothing}
auth0_resource_server: {holds: identity, where: {signing_alg: {HS256: secrets}}}
auth0_resource_server_scope: {holds: identity}
auth0_resource_server_scopes: {holds: identity}
auth0_role: {holds: identity}
auth0_role_permission: {holds: identity}
auth0_role_permissions: {holds: identity}
auth0_trigger_action: {holds: actor}
auth0_trigger_actions: {holds: actor}
auth0_user_permission: {holds: identity}
auth0_user_permissions: {holds: identity}
auth0_user_role: {holds: identity}
auth0_user_roles: {holds: identity}

# Cloud Foundry
cloudfoundry_app: {holds: compute}
cloudfoundry_asg: {holds: network}
cloudfoundry_domain: {holds: routing}
cloudfoundry_network_policy: {holds: network}
cloudfoundry_org: {holds: data, restore: "nothing; its service instances are deleted with it"}
cloudfoundry_org_quota: {holds: nothing}
cloudfoundry_org_role: {holds: identity}
cloudfoundry_org_users: {holds: identity}
cloudfoundry_route: {holds: routing}
cloudfoundry_route_service_binding: {holds: routing}
cloudfoundry_security_group: {holds: network}
cloudfoundry_security_group_space_bindings: {holds: network}
cloudfoundry_service_credential_binding: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
cloudfoundry_service_instance: {holds: data, restore: "a backup that lies outside of it"}
cloudfoundry_service_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
cloudfoundry_service_route_binding: {holds: routing}
cloudfoundry_space: {holds: data, restore: "nothing; its service instances are deleted with it"}
cloudfoundry_space_asgs: {holds: network}
cloudfoundry_space_quota: {holds: nothing}
cloudfoundry_space_role: {holds: identity}
cloudfoundry_space_users: {holds: identity}

# OpenStack
openstack_blockstorage_volume_v3: {holds: data, restore: "a backup that lies outside of it"}
openstack_compute_instance_v2: {holds: data, restore: "a backup that lies outside of it"}
openstack_compute_servergroup_v2: {holds: nothing}
openstack_containerinfra_cluster_v1: {holds: data, restore: "nothing; a cluster takes what runs in it along", routine: [node_count]}
openstack_containerinfra_clustertemplate_v1: {holds: nothing}
openstack_containerinfra_nodegroup_v1: {holds: compute}
openstack_db_database_v1: {holds: data, restore: "a backup that lies outside of it"}
openstack_db_instance_v1: {holds: data, restore: "a backup that lies outside of it"}
openstack_dns_recordset_v2: {holds: routing}
openstack_lb_l7policy_v2: {holds: routing}
openstack_lb_l7rule_v2: {holds: routing}
openstack_lb_listener_v2: {holds: routing}
openstack_lb_loadbalancer_v2: {holds: routing}
openstack_lb_member_v2: {holds: routing}
openstack_lb_members_v2: {holds: routing}
openstack_lb_monitor_v2: {holds: routing}
openstack_lb_pool_v2: {holds: routing}
openstack_networking_floatingip_associate_v2: {holds: network}
openstack_networking_floatingip_v2: {holds: network}
openstack_networking_network_v2: {holds: network}
openstack_networking_port_secgroup_associate_v2: {holds: network}
openstack_networking_port_v2: {holds: network}
openstack_networking_router_interface_v2: {holds: network}
openstack_networking_router_route_v2: {holds: network}
openstack_networking_router_v2: {holds: network}
openstack_networking_secgroup_rule_v2: {holds: network}
openstack_networking_secgroup_v2: {holds: network}
openstack_networking_subnet_route_v2: {holds: network}
openstack_networking_subnet_v2: {holds: network}
openstack_objectstorage_container_v1: {holds: data, restore: "a backup that lies outside of it"}
openstack_sharedfilesystem_share_v2: {holds: data, restore: "a backup that lies outside of it"}

# Metabase
metabase_collection_graph: {holds: identity}
metabase_database: {holds: data, restore: "a backup of Metabase's own database; its saved questions are deleted with it"}
metabase_permissions_graph: {holds: identity}
metabase_permissions_group: {holds: identity}

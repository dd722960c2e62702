# yaml-language-server: $schema=../schema.json
# AWS types.
# Sources: the documentation of hashicorp/aws 6, and the schemas of 5.100 and 6.46. The classes are model-labelled.

# API Gateway and AppSync
aws_api_gateway_account: {holds: identity}
aws_api_gateway_authorizer: {holds: identity}
aws_api_gateway_base_path_mapping: {holds: routing}
aws_api_gateway_documentation_part: {holds: nothing}
aws_api_gateway_domain_name_access_association: {holds: identity}
aws_api_gateway_gateway_response: {holds: routing}
aws_api_gateway_integration: {holds: routing}
aws_api_gateway_integration_response: {holds: routing}
aws_api_gateway_method_response: {holds: routing}
aws_api_gateway_method_settings: {holds: nothing}
aws_api_gateway_model: {holds: nothing}
aws_api_gateway_request_validator: {holds: nothing}
aws_api_gateway_resource: {holds: routing}
aws_api_gateway_rest_api_policy: {holds: identity, policies: [policy]}
aws_api_gateway_usage_plan: {holds: nothing}
aws_api_gateway_usage_plan_key: {holds: identity}
aws_api_gateway_vpc_link: {holds: network}
aws_apigatewayv2_api_mapping: {holds: routing}
aws_apigatewayv2_authorizer: {holds: identity}
aws_apigatewayv2_deployment: {holds: nothing, replace: new-version}
aws_apigatewayv2_domain_name: {holds: routing}
aws_apigatewayv2_integration: {holds: routing}
aws_apigatewayv2_integration_response: {holds: routing}
aws_apigatewayv2_model: {holds: nothing}
aws_apigatewayv2_route_response: {holds: routing}
aws_apigatewayv2_routing_rule: {holds: routing}
aws_apigatewayv2_vpc_link: {holds: network}
aws_appsync_api_cache: {holds: nothing}
aws_appsync_datasource: {holds: routing}
aws_appsync_domain_name: {holds: routing}
aws_appsync_domain_name_api_association: {holds: routing}
aws_appsync_function: {holds: routing}
aws_appsync_resolver: {holds: routing}
aws_appsync_source_api_association: {holds: routing}
aws_appsync_type: {holds: nothing}

# CloudFront and Global Accelerator
aws_cloudfront_anycast_ip_list: {holds: network, restore: "creating it again; it gets other IP addresses"}
aws_cloudfront_cache_policy: {holds: routing}
aws_cloudfront_connection_function: {holds: actor}
aws_cloudfront_connection_group: {holds: routing}
aws_cloudfront_continuous_deployment_policy: {holds: routing}
aws_cloudfront_distribution_tenant: {holds: routing}
aws_cloudfront_field_level_encryption_config: {holds: nothing}
aws_cloudfront_field_level_encryption_profile: {holds: nothing}
aws_cloudfront_key_group: {holds: identity}
aws_cloudfront_monitoring_subscription: {holds: nothing}
aws_cloudfront_multitenant_distribution: {holds: routing}
aws_cloudfront_origin_access_identity: {holds: identity}
aws_cloudfront_origin_request_policy: {holds: routing}
aws_cloudfront_public_key: {holds: identity}
aws_cloudfront_realtime_log_config: {holds: nothing}
aws_cloudfront_response_headers_policy: {holds: routing}
aws_cloudfront_trust_store: {holds: identity}
aws_cloudfront_vpc_origin: {holds: network}
aws_globalaccelerator_cross_account_attachment: {holds: identity, privileges: {principals: {unsafe: "*"}}}
aws_globalaccelerator_custom_routing_accelerator: {holds: routing, restore: "creating it again; it gets other IP addresses"}
aws_globalaccelerator_custom_routing_endpoint_group: {holds: routing}
aws_globalaccelerator_custom_routing_listener: {holds: routing}
aws_globalaccelerator_endpoint_group: {holds: routing}
aws_globalaccelerator_listener: {holds: routing}

# Route 53 and Cloud Map
aws_route53_cidr_collection: {holds: routing}
aws_route53_cidr_location: {holds: routing}
aws_route53_delegation_set: {holds: routing, restore: "creating it again; it gets other name servers"}
aws_route53_hosted_zone_dnssec: {holds: nothing, protects: {holds: routing, by: hosted_zone_id}, standards: {signing_status: {safe: SIGNING}}}
aws_route53_key_signing_key: {holds: nothing, protects: {holds: routing, by: hosted_zone_id}}
aws_route53_query_log: {holds: nothing}
aws_route53_resolver_config: {holds: routing}
aws_route53_resolver_dnssec_config: {holds: nothing}
aws_route53_resolver_endpoint: {holds: network}
aws_route53_resolver_firewall_config: {holds: network}
aws_route53_resolver_firewall_domain_list: {holds: network}
aws_route53_resolver_firewall_rule: {holds: network}
aws_route53_resolver_firewall_rule_group: {holds: network}
aws_route53_resolver_firewall_rule_group_association: {holds: nothing, protects: {holds: network, by: vpc_id}}
aws_route53_resolver_query_log_config: {holds: nothing}
aws_route53_resolver_query_log_config_association: {holds: nothing}
aws_route53_resolver_rule: {holds: routing}
aws_route53_resolver_rule_association: {holds: routing}
aws_route53_traffic_policy: {holds: routing}
aws_route53_traffic_policy_instance: {holds: routing}
aws_route53_vpc_association_authorization: {holds: routing}
aws_route53_zone_association: {holds: routing}
aws_route53domains_delegation_signer_record: {holds: routing}
aws_route53domains_domain: {holds: data, standards: {auto_renew: {safe: "true"}, transfer_lock: {safe: "true"}}, identity: [domain_name], restore: "registering it again, unless somebody else has"}
aws_route53profiles_association: {holds: routing}
aws_route53profiles_profile: {holds: routing}
aws_route53profiles_resource_association: {holds: routing}
aws_service_discovery_http_namespace: {holds: routing}
aws_service_discovery_instance: {holds: routing}

# mail
aws_ses_active_receipt_rule_set: {holds: routing}
aws_ses_configuration_set: {holds: nothing}
aws_ses_domain_dkim: {holds: routing}
aws_ses_domain_identity_verification: {holds: nothing}
aws_ses_domain_mail_from: {holds: routing}
aws_ses_email_identity: {holds: routing}
aws_ses_event_destination: {holds: nothing}
aws_ses_identity_notification_topic: {holds: nothing}
aws_ses_identity_policy: {holds: identity, policies: [policy]}
aws_ses_receipt_filter: {holds: network}
aws_ses_receipt_rule: {holds: routing}
aws_ses_receipt_rule_set: {holds: routing}
aws_ses_template: {holds: nothing}
aws_sesv2_account_suppression_attributes: {holds: nothing}
aws_sesv2_account_vdm_attributes: {holds: nothing}
aws_sesv2_configuration_set: {holds: nothing}
aws_sesv2_configuration_set_event_destination: {holds: nothing}
aws_sesv2_dedicated_ip_assignment: {holds: routing}
aws_sesv2_email_identity: {holds: routing}
aws_sesv2_email_identity_feedback_attributes: {holds: nothing}
aws_sesv2_email_identity_mail_from_attributes: {holds: routing}
aws_sesv2_email_identity_policy: {holds: identity, policies: [policy]}
aws_sesv2_tenant_resource_association: {holds: nothing}

# monitoring and on-call
aws_applicationinsights_application: {holds: actor}
aws_autoscaling_notification: {holds: actor}
aws_backup_vault_notifications: {holds: actor}
aws_chatbot_slack_channel_configuration: {holds: identity, privileges: {guardrail_policy_arns: {unsafe: "*:policy/*admin*"}}}
aws_chatbot_teams_channel_configuration: {holds: identity, privileges: {guardrail_policy_arns: {unsafe: "*:policy/*admin*"}}}
aws_cloudwatch_alarm_mute_rule: {holds: actor}
aws_cloudwatch_composite_alarm: {holds: actor}
aws_cloudwatch_log_delivery: {holds: actor}
aws_cloudwatch_log_delivery_destination: {holds: routing}
aws_cloudwatch_log_delivery_destination_policy: {holds: identity, policies: [delivery_destination_policy]}
aws_cloudwatch_log_delivery_source: {holds: nothing}
aws_cloudwatch_log_destination: {holds: routing}
aws_cloudwatch_log_destination_policy: {holds: identity, policies: [access_policy]}
aws_cloudwatch_log_index_policy: {holds: nothing}
aws_cloudwatch_log_metric_filter: {holds: nothing}
aws_cloudwatch_metric_stream: {holds: actor}
aws_cloudwatch_query_definition: {holds: nothing}
aws_codestarnotifications_notification_rule: {holds: actor}
aws_db_event_subscription: {holds: actor}
aws_dms_event_subscription: {holds: actor}
aws_docdb_event_subscription: {holds: actor}
aws_grafana_role_association: {holds: identity, privileges: {role: {unsafe: ADMIN}}}
aws_grafana_workspace_saml_configuration: {holds: identity, privileges: {admin_role_values: {unsafe: "*"}}}
aws_neptune_event_subscription: {holds: actor}
aws_networkflowmonitor_monitor: {holds: actor}
aws_networkflowmonitor_scope: {holds: nothing}
aws_networkmonitor_monitor: {holds: actor}
aws_networkmonitor_probe: {holds: actor}
aws_notifications_channel_association: {holds: routing}
aws_notifications_event_rule: {holds: routing}
aws_notifications_notification_configuration: {holds: routing}
aws_notifications_notification_hub: {holds: routing}
aws_notificationscontacts_email_contact: {holds: routing}
aws_oam_link: {holds: routing}
aws_oam_sink: {holds: routing}
aws_oam_sink_policy: {holds: identity, policies: [policy]}
aws_prometheus_alert_manager_definition: {holds: actor}
aws_prometheus_query_logging_configuration: {holds: nothing}
aws_prometheus_resource_policy: {holds: identity, policies: [policy_document]}
aws_prometheus_rule_group_namespace: {holds: actor}
aws_prometheus_scraper: {holds: actor}
aws_redshift_event_subscription: {holds: actor}
aws_rum_metrics_destination: {holds: nothing}
aws_ssmcontacts_contact: {holds: routing}
aws_ssmcontacts_contact_channel: {holds: routing}
aws_ssmcontacts_plan: {holds: routing}
aws_ssmcontacts_rotation: {holds: routing}
aws_ssmincidents_response_plan: {holds: actor}
aws_synthetics_group: {holds: nothing}
aws_synthetics_group_association: {holds: nothing}
aws_vpc_endpoint_connection_notification: {holds: actor}
aws_xray_group: {holds: nothing}
aws_xray_indexing_rule: {holds: nothing}
aws_xray_resource_policy: {holds: identity, policies: [policy_document]}
aws_xray_sampling_rule: {holds: nothing}

# costs, quotas and accounts
aws_account_alternate_contact: {holds: identity}
aws_bcmdataexports_export: {holds: actor}
aws_budgets_budget: {holds: actor}
aws_ce_anomaly_subscription: {holds: actor}
aws_ce_cost_allocation_tag: {holds: nothing}
aws_ce_cost_category: {holds: nothing}
aws_costoptimizationhub_enrollment_status: {holds: nothing}
aws_costoptimizationhub_preferences: {holds: nothing}
aws_cur_report_definition: {holds: actor}
aws_iam_account_alias: {holds: nothing}
aws_iam_security_token_service_preferences: {holds: nothing}
aws_resourceexplorer2_view: {holds: nothing}
aws_resourcegroups_group: {holds: nothing}
aws_resourcegroups_resource: {holds: nothing}
aws_servicequotas_service_quota: {holds: nothing}
aws_servicequotas_template: {holds: nothing}
aws_servicequotas_template_association: {holds: nothing}

# events and queues
aws_cloudwatch_event_api_destination: {holds: routing}
aws_cloudwatch_event_connection: {holds: identity}
aws_cloudwatch_event_endpoint: {holds: routing}
aws_dynamodb_kinesis_streaming_destination: {holds: routing}
aws_kinesis_resource_policy: {holds: identity, policies: [policy]}
aws_kinesis_stream_consumer: {holds: routing}
aws_msk_cluster_policy: {holds: identity, policies: [policy]}
aws_msk_scram_secret_association: {holds: identity}
aws_msk_single_scram_secret_association: {holds: identity}
aws_msk_vpc_connection: {holds: network}
aws_schemas_discoverer: {holds: actor}
aws_schemas_registry_policy: {holds: identity, policies: [policy]}
aws_sfn_activity: {holds: nothing}
aws_sfn_alias: {holds: routing}
aws_sns_sms_preferences: {holds: nothing}
aws_sqs_queue_redrive_allow_policy: {holds: routing}
aws_sqs_queue_redrive_policy: {holds: routing}

# VPC
aws_appmesh_gateway_route: {holds: routing}
aws_appmesh_mesh: {holds: routing}
aws_appmesh_route: {holds: routing}
aws_appmesh_virtual_gateway: {holds: routing}
aws_appmesh_virtual_node: {holds: routing}
aws_appmesh_virtual_router: {holds: routing}
aws_appmesh_virtual_service: {holds: routing}
aws_default_subnet: {holds: network}
aws_default_vpc: {holds: network}
aws_default_vpc_dhcp_options: {holds: network}
aws_dx_bgp_peer: {holds: network}
aws_dx_gateway: {holds: network}
aws_dx_gateway_association: {holds: network}
aws_dx_gateway_association_proposal: {holds: network}
aws_dx_hosted_private_virtual_interface_accepter: {holds: network}
aws_dx_hosted_transit_virtual_interface_accepter: {holds: network}
aws_dx_private_virtual_interface: {holds: network}
aws_dx_transit_virtual_interface: {holds: network}
aws_ec2_carrier_gateway: {holds: network}
aws_ec2_client_vpn_authorization_rule: {holds: network}
aws_ec2_client_vpn_network_association: {holds: network}
aws_ec2_client_vpn_route: {holds: network}
aws_ec2_instance_connect_endpoint: {holds: network}
aws_ec2_network_insights_path: {holds: nothing}
aws_ec2_subnet_cidr_reservation: {holds: network}
aws_ec2_transit_gateway_connect: {holds: network}
aws_ec2_transit_gateway_connect_peer: {holds: network}
aws_ec2_transit_gateway_default_route_table_association: {holds: network}
aws_ec2_transit_gateway_default_route_table_propagation: {holds: network}
aws_ec2_transit_gateway_peering_attachment: {holds: network}
aws_ec2_transit_gateway_peering_attachment_accepter: {holds: network}
aws_ec2_transit_gateway_policy_table: {holds: network}
aws_ec2_transit_gateway_policy_table_association: {holds: network}
aws_ec2_transit_gateway_prefix_list_reference: {holds: network}
aws_ec2_transit_gateway_route_table: {holds: network}
aws_ec2_transit_gateway_route_table_association: {holds: network}
aws_ec2_transit_gateway_route_table_propagation: {holds: network}
aws_ec2_transit_gateway_vpc_attachment_accepter: {holds: network}
aws_eip_domain_name: {holds: routing}
aws_internet_gateway_attachment: {holds: network}
aws_nat_gateway_eip_association: {holds: network}
aws_network_acl_association: {holds: network, protects: {holds: network, by: subnet_id}}
aws_network_interface_attachment: {holds: network}
aws_vpc_dhcp_options_association: {holds: network}
aws_vpc_endpoint_connection_accepter: {holds: network}
aws_vpc_endpoint_policy: {holds: identity, policies: [policy], protects: {holds: network, by: vpc_endpoint_id}}
aws_vpc_endpoint_private_dns: {holds: network}
aws_vpc_endpoint_route_table_association: {holds: network}
aws_vpc_endpoint_security_group_association: {holds: network}
aws_vpc_endpoint_service_private_dns_verification: {holds: nothing}
aws_vpc_endpoint_subnet_association: {holds: network}
aws_vpc_ipam_pool_cidr: {holds: network}
aws_vpc_ipam_pool_cidr_allocation: {holds: network}
aws_vpc_ipam_preview_next_cidr: {holds: nothing}
aws_vpc_ipv4_cidr_block_association: {holds: network}
aws_vpc_ipv6_cidr_block_association: {holds: network}
aws_vpc_peering_connection_options: {holds: network}
aws_vpc_security_group_vpc_association: {holds: network}
aws_vpclattice_access_log_subscription: {holds: nothing}
aws_vpclattice_auth_policy: {holds: identity, policies: [policy]}
aws_vpclattice_domain_verification: {holds: nothing}
aws_vpclattice_listener: {holds: routing}
aws_vpclattice_listener_rule: {holds: routing}
aws_vpclattice_resource_configuration: {holds: routing}
aws_vpclattice_resource_gateway: {holds: network}
aws_vpclattice_resource_policy: {holds: identity, policies: [policy]}
aws_vpclattice_service: {holds: routing}
aws_vpclattice_service_network: {holds: network}
aws_vpclattice_service_network_resource_association: {holds: network}
aws_vpclattice_service_network_service_association: {holds: network}
aws_vpclattice_service_network_vpc_association: {holds: network}
aws_vpclattice_target_group: {holds: routing}
aws_vpclattice_target_group_attachment: {holds: routing}
aws_vpn_connection_route: {holds: network}
aws_vpn_gateway_attachment: {holds: network}
aws_vpn_gateway_route_propagation: {holds: network}

# load balancers
aws_app_cookie_stickiness_policy: {holds: routing}
aws_autoscaling_attachment: {holds: routing}
aws_autoscaling_traffic_source_attachment: {holds: routing}
aws_elb_attachment: {holds: routing}
aws_lb_cookie_stickiness_policy: {holds: routing}
aws_lb_ssl_negotiation_policy: {holds: routing}
aws_lb_trust_store: {holds: identity}
aws_lb_trust_store_revocation: {holds: identity, protects: {holds: identity, by: trust_store_arn}}
aws_load_balancer_backend_server_policy: {holds: routing}
aws_load_balancer_listener_policy: {holds: routing}
aws_load_balancer_policy: {holds: routing}
aws_proxy_protocol_policy: {holds: routing}

# firewalls
aws_networkfirewall_logging_configuration: {holds: nothing}
aws_networkfirewall_resource_policy: {holds: identity, policies: [policy]}
aws_networkfirewall_rule_group: {holds: network}
aws_networkfirewall_tls_inspection_configuration: {holds: network}
aws_networkfirewall_vpc_endpoint_association: {holds: network}
aws_shield_application_layer_automatic_response: {holds: nothing}
aws_shield_proactive_engagement: {holds: nothing}
aws_shield_protection_group: {holds: nothing}
aws_shield_protection_health_check_association: {holds: nothing}
aws_waf_byte_match_set: {holds: network}
aws_waf_geo_match_set: {holds: network}
aws_waf_ipset: {holds: network}
aws_waf_rate_based_rule: {holds: network}
aws_waf_regex_match_set: {holds: network}
aws_waf_regex_pattern_set: {holds: network}
aws_waf_rule: {holds: network}
aws_waf_rule_group: {holds: network}
aws_waf_size_constraint_set: {holds: network}
aws_waf_sql_injection_match_set: {holds: network}
aws_waf_web_acl: {holds: network}
aws_waf_xss_match_set: {holds: network}
aws_wafregional_byte_match_set: {holds: network}
aws_wafregional_geo_match_set: {holds: network}
aws_wafregional_ipset: {holds: network}
aws_wafregional_rate_based_rule: {holds: network}
aws_wafregional_regex_match_set: {holds: network}
aws_wafregional_regex_pattern_set: {holds: network}
aws_wafregional_rule: {holds: network}
aws_wafregional_rule_group: {holds: network}
aws_wafregional_size_constraint_set: {holds: network}
aws_wafregional_sql_injection_match_set: {holds: network}
aws_wafregional_web_acl: {holds: network}
aws_wafregional_web_acl_association: {holds: nothing, protects: {holds: routing, by: resource_arn}}
aws_wafregional_xss_match_set: {holds: network}
aws_wafv2_regex_pattern_set: {holds: network}
aws_wafv2_rule_group: {holds: network}
aws_wafv2_web_acl_logging_configuration: {holds: nothing}
aws_wafv2_web_acl_rule: {holds: network}
aws_wafv2_web_acl_rule_group_association: {holds: network, protects: {holds: network, by: web_acl_arn}}

# security services
aws_accessanalyzer_archive_rule: {holds: actor}
aws_config_config_rule: {holds: actor, restore: "creating it again; AWS Config deletes its results and evaluates the resources again"}
aws_config_delivery_channel: {holds: actor}
aws_config_organization_managed_rule: {holds: actor, restore: "creating it again; AWS Config deletes its results and evaluates the resources again"}
aws_guardduty_detector_feature: {holds: nothing}
aws_guardduty_ipset: {holds: nothing}
aws_guardduty_organization_configuration: {holds: nothing}
aws_guardduty_organization_configuration_feature: {holds: nothing}
aws_guardduty_publishing_destination: {holds: actor}
aws_guardduty_threatintelset: {holds: nothing}
aws_inspector2_filter: {holds: actor, acts: {action: {unsafe: SUPPRESS}}, effect: matching Inspector findings are hidden and raise no alert}
aws_inspector2_organization_configuration: {holds: nothing}
aws_securityhub_action_target: {holds: actor}
aws_securityhub_automation_rule: {holds: actor}
aws_securityhub_finding_aggregator: {holds: nothing}
aws_securityhub_insight: {holds: nothing}
aws_securityhub_organization_configuration: {holds: nothing}
aws_securityhub_product_subscription: {holds: nothing}
aws_securityhub_standards_control_association: {holds: nothing}

# identities
aws_acmpca_certificate: {holds: identity, restore: "issuing another one; destroying it revokes the certificate permanently"}
aws_acmpca_certificate_authority_certificate: {holds: identity}
aws_acmpca_permission: {holds: identity}
aws_acmpca_policy: {holds: identity, policies: [policy]}
aws_cognito_identity_pool_provider_principal_tag: {holds: identity}
aws_cognito_identity_pool_roles_attachment: {holds: identity}
aws_cognito_identity_provider: {holds: identity}
aws_cognito_log_delivery_configuration: {holds: nothing}
aws_cognito_managed_login_branding: {holds: nothing}
aws_cognito_resource_server: {holds: identity}
aws_cognito_risk_configuration: {holds: nothing, protects: {holds: identity, by: user_pool_id}}
aws_cognito_user_pool_domain: {holds: routing}
aws_cognito_user_pool_ui_customization: {holds: nothing}
aws_ram_resource_association: {holds: identity}
aws_ram_resource_share_accepter: {holds: identity}
aws_rolesanywhere_profile: {holds: identity, policies: [session_policy]}
aws_ssoadmin_application: {holds: identity}
aws_ssoadmin_application_access_scope: {holds: identity}
aws_ssoadmin_application_assignment: {holds: identity}
aws_ssoadmin_application_assignment_configuration: {holds: identity}
aws_ssoadmin_customer_managed_policy_attachment: {holds: identity, privileges: {customer_managed_policy_reference.name: {unsafe: "*admin*"}}}
aws_ssoadmin_permissions_boundary_attachment: {holds: nothing, protects: {holds: identity, by: permission_set_arn}}
aws_transfer_access: {holds: identity, policies: [policy]}

# builds and images
aws_amplify_domain_association: {holds: routing}
aws_amplify_webhook: {holds: actor}
aws_codeartifact_domain_permissions_policy: {holds: identity, policies: [policy_document]}
aws_codeartifact_repository_permissions_policy: {holds: identity, policies: [policy_document]}
aws_codebuild_fleet: {holds: compute}
aws_codebuild_resource_policy: {holds: identity, policies: [policy]}
aws_codebuild_source_credential: {holds: identity}
aws_codebuild_webhook: {holds: actor}
aws_codecommit_trigger: {holds: actor}
aws_codeconnections_connection: {holds: identity}
aws_codeconnections_host: {holds: identity}
aws_codedeploy_deployment_config: {holds: nothing}
aws_codepipeline_custom_action_type: {holds: nothing}
aws_codepipeline_webhook: {holds: actor}
aws_codestarconnections_connection: {holds: identity}
aws_codestarconnections_host: {holds: identity}
aws_ecr_account_setting: {holds: nothing}
aws_ecr_pull_through_cache_rule: {holds: routing}
aws_ecr_registry_policy: {holds: identity, policies: [policy]}
aws_ecr_registry_scanning_configuration: {holds: nothing}
aws_ecrpublic_repository_policy: {holds: identity, policies: [policy]}
aws_imagebuilder_component: {holds: nothing, replace: new-version}
aws_imagebuilder_container_recipe: {holds: nothing, replace: new-version}
aws_imagebuilder_distribution_configuration: {holds: nothing}
aws_imagebuilder_image_pipeline: {holds: actor}
aws_imagebuilder_image_recipe: {holds: nothing, replace: new-version}
aws_imagebuilder_infrastructure_configuration: {holds: nothing}
aws_imagebuilder_workflow: {holds: nothing, replace: new-version}

# compute
aws_appconfig_application: {holds: nothing}
aws_appconfig_configuration_profile: {holds: nothing}
aws_appconfig_deployment: {holds: nothing, replace: new-version}
aws_appconfig_deployment_strategy: {holds: nothing}
aws_appconfig_hosted_configuration_version: {holds: nothing, replace: new-version}
aws_apprunner_auto_scaling_configuration_version: {holds: nothing}
aws_apprunner_custom_domain_association: {holds: routing}
aws_apprunner_observability_configuration: {holds: nothing}
aws_apprunner_vpc_connector: {holds: network}
aws_apprunner_vpc_ingress_connection: {holds: network}
aws_autoscaling_group_tag: {holds: nothing}
aws_autoscaling_lifecycle_hook: {holds: actor}
aws_batch_scheduling_policy: {holds: nothing}
aws_bedrock_inference_profile: {holds: nothing}
aws_bedrock_model_invocation_logging_configuration: {holds: nothing}
aws_ec2_capacity_reservation: {holds: compute}
aws_ec2_tag: {holds: nothing}
aws_ecs_account_setting_default: {holds: nothing}
aws_ecs_tag: {holds: nothing}
aws_ecs_task_set: {holds: compute}
aws_eks_capability: {holds: compute}
aws_eks_identity_provider_config: {holds: identity}
aws_elastic_beanstalk_configuration_template: {holds: nothing}
aws_lambda_code_signing_config: {holds: nothing}
aws_lambda_function_recursion_config: {holds: nothing}
aws_lambda_provisioned_concurrency_config: {holds: nothing}
aws_lambda_runtime_management_config: {holds: nothing}
aws_mwaa_environment: {holds: data, identity: [name], restore: "an export of its metadata database", routine: [environment_class, logging_configuration, max_webservers, max_workers, min_webservers, min_workers, plugins_s3_object_version, requirements_s3_object_version, schedulers, weekly_maintenance_window_start]}
aws_ssm_activation: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
aws_ssm_default_patch_baseline: {holds: nothing}
aws_ssm_patch_baseline: {holds: nothing}
aws_ssm_patch_group: {holds: nothing}

# settings and endpoints of databases
aws_dax_parameter_group: {holds: nothing}
aws_dax_subnet_group: {holds: nothing}
aws_db_instance_role_association: {holds: identity}
aws_db_proxy_default_target_group: {holds: routing}
aws_db_proxy_target: {holds: routing}
aws_dms_replication_subnet_group: {holds: nothing}
aws_docdb_subnet_group: {holds: nothing}
aws_dynamodb_global_secondary_index: {holds: nothing, restore: "building it again from the table"}
aws_elasticache_user: {holds: identity, privileges: {access_string: {unsafe: "*+@all*"}}}
aws_elasticache_user_group: {holds: identity}
aws_elasticache_user_group_association: {holds: identity}
aws_elasticsearch_domain_saml_options: {holds: identity}
aws_memorydb_acl: {holds: identity}
aws_memorydb_subnet_group: {holds: nothing}
aws_memorydb_user: {holds: identity, privileges: {access_string: {unsafe: "*+@all*"}}}
aws_neptune_cluster_endpoint: {holds: routing}
aws_neptune_parameter_group: {holds: nothing}
aws_neptune_subnet_group: {holds: nothing}
aws_opensearch_authorize_vpc_endpoint_access: {holds: identity, privileges: {account: {unsafe: "*"}}}
aws_opensearch_domain_saml_options: {holds: identity}
aws_opensearch_inbound_connection_accepter: {holds: network}
aws_opensearch_outbound_connection: {holds: network}
aws_opensearchserverless_security_config: {holds: identity}
aws_opensearchserverless_vpc_endpoint: {holds: network}
aws_rds_cluster_endpoint: {holds: routing}
aws_rds_cluster_role_association: {holds: identity}
aws_redshift_cluster_iam_roles: {holds: identity}
aws_redshift_parameter_group: {holds: nothing, standards: {parameter: {safe: "with require_ssl=true, enable_user_activity_logging=true"}}}
aws_redshift_subnet_group: {holds: nothing}
aws_redshift_usage_limit: {holds: nothing}
aws_redshiftserverless_custom_domain_association: {holds: routing}
aws_redshiftserverless_usage_limit: {holds: nothing}

# storage
aws_efs_access_point: {holds: identity}
aws_s3_bucket_accelerate_configuration: {holds: nothing}
aws_s3_bucket_analytics_configuration: {holds: nothing}
aws_s3_bucket_inventory: {holds: nothing}
aws_s3_bucket_metric: {holds: nothing}
aws_s3_bucket_request_payment_configuration: {holds: nothing}
aws_s3control_access_point_policy: {holds: identity, policies: [policy]}
aws_s3control_bucket_policy: {holds: identity, policies: [policy]}
aws_s3control_object_lambda_access_point_policy: {holds: identity, policies: [policy]}
aws_s3tables_table_bucket_policy: {holds: identity, policies: [resource_policy]}
aws_s3tables_table_policy: {holds: identity, policies: [resource_policy]}

# analytics
aws_athena_named_query: {holds: nothing}
aws_athena_prepared_statement: {holds: nothing}
aws_emr_security_configuration: {holds: nothing}
aws_glue_classifier: {holds: nothing}
aws_glue_connection: {holds: network}
aws_glue_crawler: {holds: actor, acts: {schema_change_policy.delete_behavior: {unsafe: DELETE_FROM_DATABASE}}, effect: the crawler deletes tables and partitions whose files it no longer finds}
aws_glue_data_quality_ruleset: {holds: nothing}
aws_glue_partition_index: {holds: nothing}
aws_glue_resource_policy: {holds: identity, policies: [policy]}
aws_glue_security_configuration: {holds: nothing}
aws_glue_user_defined_function: {holds: nothing}

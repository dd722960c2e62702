# yaml-language-server: $schema=../schema.json
# Azure types.
# Sources: the documentation of hashicorp/azurerm 4.74 and 5.2, and the schema of 4.74. The classes are model-labelled.

# monitoring and costs
azurerm_advisor_suppression: {holds: nothing}
azurerm_application_insights_analytics_item: {holds: nothing}
azurerm_application_insights_smart_detection_rule: {holds: actor}
azurerm_application_insights_standard_web_test: {holds: actor}
azurerm_application_insights_web_test: {holds: actor}
azurerm_application_insights_workbook: {holds: nothing}
azurerm_application_insights_workbook_template: {holds: nothing}
azurerm_billing_account_cost_management_export: {holds: actor}
azurerm_consumption_budget_management_group: {holds: actor}
azurerm_consumption_budget_resource_group: {holds: actor}
azurerm_consumption_budget_subscription: {holds: actor}
azurerm_cost_anomaly_alert: {holds: actor}
azurerm_cost_management_scheduled_action: {holds: actor}
azurerm_log_analytics_data_export_rule: {holds: actor}
azurerm_log_analytics_datasource_windows_event: {holds: nothing}
azurerm_log_analytics_datasource_windows_performance_counter: {holds: nothing}
azurerm_log_analytics_query_pack_query: {holds: nothing}
azurerm_log_analytics_saved_search: {holds: nothing}
azurerm_monitor_aad_diagnostic_setting: {holds: nothing}
azurerm_monitor_action_group: {holds: routing}
azurerm_monitor_alert_processing_rule_action_group: {holds: actor}
azurerm_monitor_alert_processing_rule_suppression: {holds: actor}
azurerm_monitor_alert_prometheus_rule_group: {holds: actor}
azurerm_monitor_autoscale_setting: {holds: actor}
azurerm_monitor_data_collection_endpoint: {holds: routing}
azurerm_monitor_data_collection_rule: {holds: routing}
azurerm_monitor_data_collection_rule_association: {holds: routing}
azurerm_monitor_private_link_scope: {holds: network}
azurerm_monitor_private_link_scoped_service: {holds: network}
azurerm_monitor_scheduled_query_rules_alert: {holds: actor}
azurerm_monitor_scheduled_query_rules_log: {holds: actor}
azurerm_monitor_smart_detector_alert_rule: {holds: actor}
azurerm_network_connection_monitor: {holds: actor}
azurerm_portal_dashboard: {holds: nothing}
azurerm_resource_group_cost_management_export: {holds: actor}
azurerm_resource_group_cost_management_view: {holds: nothing}
azurerm_security_center_contact: {holds: routing}
azurerm_subscription_cost_management_export: {holds: actor}
azurerm_subscription_cost_management_view: {holds: nothing}

# DNS
azurerm_dns_caa_record: {holds: routing}
azurerm_dns_ns_record: {holds: routing}
azurerm_dns_ptr_record: {holds: routing}
azurerm_dns_srv_record: {holds: routing}
azurerm_private_dns_a_record: {holds: routing}
azurerm_private_dns_aaaa_record: {holds: routing}
azurerm_private_dns_cname_record: {holds: routing}
azurerm_private_dns_mx_record: {holds: routing}
azurerm_private_dns_ptr_record: {holds: routing}
azurerm_private_dns_resolver: {holds: network}
azurerm_private_dns_resolver_dns_forwarding_ruleset: {holds: routing}
azurerm_private_dns_resolver_forwarding_rule: {holds: routing}
azurerm_private_dns_resolver_inbound_endpoint: {holds: network}
azurerm_private_dns_resolver_outbound_endpoint: {holds: network}
azurerm_private_dns_resolver_virtual_network_link: {holds: routing}
azurerm_private_dns_srv_record: {holds: routing}
azurerm_private_dns_txt_record: {holds: routing}
azurerm_private_dns_zone_virtual_network_link: {holds: routing}
azurerm_traffic_manager_azure_endpoint: {holds: routing}
azurerm_traffic_manager_external_endpoint: {holds: routing}
azurerm_traffic_manager_nested_endpoint: {holds: routing}
azurerm_traffic_manager_profile: {holds: routing}

# mail
azurerm_communication_service_email_domain_association: {holds: routing}
azurerm_email_communication_service_domain_sender_username: {holds: routing}

# CDN and Front Door
azurerm_cdn_endpoint: {holds: routing}
azurerm_cdn_endpoint_custom_domain: {holds: routing}
azurerm_cdn_frontdoor_custom_domain: {holds: routing}
azurerm_cdn_frontdoor_custom_domain_association: {holds: routing}
azurerm_cdn_frontdoor_endpoint: {holds: routing}
azurerm_cdn_frontdoor_firewall_policy: {holds: network, standards: {enabled: {safe: "true"}, mode: {safe: Prevention}}}
azurerm_cdn_frontdoor_origin: {holds: routing}
azurerm_cdn_frontdoor_origin_group: {holds: routing}
azurerm_cdn_frontdoor_route: {holds: routing}
azurerm_cdn_frontdoor_rule: {holds: routing}
azurerm_cdn_frontdoor_rule_set: {holds: routing}
azurerm_cdn_frontdoor_secret: {holds: routing}
azurerm_cdn_frontdoor_security_policy: {holds: nothing, protects: {holds: routing, by: cdn_frontdoor_profile_id}}
azurerm_cdn_profile: {holds: routing}
azurerm_frontdoor: {holds: routing}
azurerm_frontdoor_custom_https_configuration: {holds: routing}
azurerm_frontdoor_firewall_policy: {holds: network, standards: {enabled: {safe: "true"}, mode: {safe: Prevention}}}
azurerm_frontdoor_rules_engine: {holds: routing}
azurerm_web_application_firewall_policy: {holds: network, standards: {policy_settings.enabled: {safe: "true"}, policy_settings.mode: {safe: Prevention}}}

# API Management
azurerm_api_management_api: {holds: routing}
azurerm_api_management_api_diagnostic: {holds: nothing}
azurerm_api_management_api_operation: {holds: routing}
azurerm_api_management_api_operation_policy: {holds: routing}
azurerm_api_management_api_operation_tag: {holds: nothing}
azurerm_api_management_api_policy: {holds: routing}
azurerm_api_management_api_release: {holds: routing}
azurerm_api_management_api_schema: {holds: nothing}
azurerm_api_management_api_tag: {holds: nothing}
azurerm_api_management_api_tag_description: {holds: nothing}
azurerm_api_management_api_version_set: {holds: routing}
azurerm_api_management_authorization_server: {holds: identity}
azurerm_api_management_backend: {holds: routing}
azurerm_api_management_diagnostic: {holds: nothing}
azurerm_api_management_email_template: {holds: nothing}
azurerm_api_management_gateway_api: {holds: routing}
azurerm_api_management_gateway_certificate_authority: {holds: identity}
azurerm_api_management_gateway_host_name_configuration: {holds: routing}
azurerm_api_management_global_schema: {holds: nothing}
azurerm_api_management_group: {holds: identity}
azurerm_api_management_group_user: {holds: identity}
azurerm_api_management_identity_provider_aad: {holds: identity}
azurerm_api_management_identity_provider_aadb2c: {holds: identity}
azurerm_api_management_identity_provider_facebook: {holds: identity}
azurerm_api_management_identity_provider_google: {holds: identity}
azurerm_api_management_identity_provider_microsoft: {holds: identity}
azurerm_api_management_identity_provider_twitter: {holds: identity}
azurerm_api_management_logger: {holds: nothing}
azurerm_api_management_named_value: {holds: nothing, where: {secret: {"true": secrets}}}
azurerm_api_management_notification_recipient_email: {holds: nothing}
azurerm_api_management_notification_recipient_user: {holds: nothing}
azurerm_api_management_openid_connect_provider: {holds: identity}
azurerm_api_management_policy: {holds: routing, overwrites: "true"}
azurerm_api_management_policy_fragment: {holds: routing}
azurerm_api_management_product_api: {holds: routing}
azurerm_api_management_product_group: {holds: identity}
azurerm_api_management_product_policy: {holds: routing}
azurerm_api_management_product_tag: {holds: nothing}
azurerm_api_management_redis_cache: {holds: routing}
azurerm_api_management_subscription: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
azurerm_api_management_tag: {holds: nothing}
azurerm_api_management_workspace_api_version_set: {holds: routing}
azurerm_api_management_workspace_named_value: {holds: nothing, where: {secret: {"true": secrets}}}
azurerm_api_management_workspace_policy: {holds: routing}
azurerm_api_management_workspace_policy_fragment: {holds: routing}

# load balancers
azurerm_application_load_balancer: {holds: routing}
azurerm_application_load_balancer_frontend: {holds: routing}
azurerm_application_load_balancer_subnet_association: {holds: routing}
azurerm_lb_backend_address_pool: {holds: routing}
azurerm_lb_backend_address_pool_address: {holds: routing}
azurerm_lb_nat_pool: {holds: routing}
azurerm_lb_nat_rule: {holds: routing}
azurerm_lb_outbound_rule: {holds: routing}
azurerm_lb_probe: {holds: routing}
azurerm_lb_rule: {holds: routing}
azurerm_network_interface_application_gateway_backend_address_pool_association: {holds: routing}
azurerm_network_interface_backend_address_pool_association: {holds: routing}
azurerm_network_interface_nat_rule_association: {holds: routing}

# networks
azurerm_application_security_group: {holds: network}
azurerm_bastion_host: {holds: network}
azurerm_databricks_virtual_network_peering: {holds: network}
azurerm_express_route_connection: {holds: network}
azurerm_express_route_gateway: {holds: network}
azurerm_firewall_application_rule_collection: {holds: network}
azurerm_firewall_network_rule_collection: {holds: network}
azurerm_ip_group: {holds: network}
azurerm_ip_group_cidr: {holds: network}
azurerm_local_network_gateway: {holds: network}
azurerm_mssql_outbound_firewall_rule: {holds: network}
azurerm_mssql_virtual_network_rule: {holds: network}
azurerm_nat_gateway_public_ip_association: {holds: network}
azurerm_nat_gateway_public_ip_prefix_association: {holds: network}
azurerm_network_ddos_protection_plan: {holds: network}
azurerm_network_interface_application_security_group_association: {holds: network}
azurerm_network_profile: {holds: network}
azurerm_point_to_site_vpn_gateway: {holds: network}
azurerm_postgresql_virtual_network_rule: {holds: network}
azurerm_private_endpoint_application_security_group_association: {holds: network}
azurerm_private_link_service: {holds: network}
azurerm_public_ip_prefix: {holds: network}
azurerm_route: {holds: network}
azurerm_route_filter: {holds: network}
azurerm_route_map: {holds: network}
azurerm_route_server: {holds: network}
azurerm_route_server_bgp_connection: {holds: network}
azurerm_subnet_nat_gateway_association: {holds: network}
azurerm_subnet_route_table_association: {holds: network}
azurerm_virtual_hub: {holds: network}
azurerm_virtual_hub_bgp_connection: {holds: network}
azurerm_virtual_hub_connection: {holds: network}
azurerm_virtual_hub_ip: {holds: network}
azurerm_virtual_hub_route_table: {holds: network}
azurerm_virtual_hub_route_table_route: {holds: network}
azurerm_virtual_hub_routing_intent: {holds: network}
azurerm_virtual_network_dns_servers: {holds: network}
azurerm_virtual_network_gateway_connection: {holds: network}
azurerm_virtual_network_gateway_nat_rule: {holds: network}
azurerm_virtual_wan: {holds: network}
azurerm_vpn_gateway: {holds: network}
azurerm_vpn_gateway_connection: {holds: network}
azurerm_vpn_gateway_nat_rule: {holds: network}
azurerm_vpn_server_configuration: {holds: network}
azurerm_vpn_site: {holds: network}

# apps and containers
azurerm_app_service_certificate_binding: {holds: routing}
azurerm_app_service_custom_hostname_binding: {holds: routing}
azurerm_app_service_managed_certificate: {holds: routing}
azurerm_app_service_plan: {holds: compute}
azurerm_app_service_public_certificate: {holds: nothing}
azurerm_app_service_slot_custom_hostname_binding: {holds: routing}
azurerm_app_service_slot_virtual_network_swift_connection: {holds: network}
azurerm_app_service_virtual_network_swift_connection: {holds: network}
azurerm_availability_set: {holds: nothing}
azurerm_capacity_reservation: {holds: compute}
azurerm_capacity_reservation_group: {holds: nothing}
azurerm_cognitive_deployment: {holds: compute}
azurerm_container_app_custom_domain: {holds: routing}
azurerm_container_app_environment_dapr_component: {holds: nothing}
azurerm_container_app_environment_managed_certificate: {holds: routing}
azurerm_container_app_environment_storage: {holds: nothing}
azurerm_container_registry_agent_pool: {holds: compute}
azurerm_container_registry_cache_rule: {holds: routing}
azurerm_container_registry_webhook: {holds: actor}
azurerm_function_app_active_slot: {holds: routing}
azurerm_function_app_hybrid_connection: {holds: network}
azurerm_key_vault_certificate_contacts: {holds: nothing}
azurerm_mssql_server_dns_alias: {holds: routing}
azurerm_postgresql_flexible_server_virtual_endpoint: {holds: routing}
azurerm_proximity_placement_group: {holds: nothing}
azurerm_static_web_app_custom_domain: {holds: routing}
azurerm_web_app_active_slot: {holds: routing}
azurerm_web_app_hybrid_connection: {holds: network}

# events
azurerm_eventhub_consumer_group: {holds: nothing}

# identities and policies
azurerm_databricks_access_connector: {holds: identity}
azurerm_ssh_public_key: {holds: identity}

# Data Factory
azurerm_data_factory_custom_dataset: {holds: routing}
azurerm_data_factory_dataset_azure_blob: {holds: routing}
azurerm_data_factory_dataset_azure_sql_table: {holds: routing}
azurerm_data_factory_dataset_binary: {holds: routing}
azurerm_data_factory_dataset_cosmosdb_sqlapi: {holds: routing}
azurerm_data_factory_dataset_delimited_text: {holds: routing}
azurerm_data_factory_dataset_http: {holds: routing}
azurerm_data_factory_dataset_json: {holds: routing}
azurerm_data_factory_dataset_mysql: {holds: routing}
azurerm_data_factory_dataset_parquet: {holds: routing}
azurerm_data_factory_dataset_postgresql: {holds: routing}
azurerm_data_factory_dataset_snowflake: {holds: routing}
azurerm_data_factory_dataset_sql_server_table: {holds: routing}
azurerm_data_factory_integration_runtime_azure: {holds: compute}
azurerm_data_factory_linked_custom_service: {holds: routing}
azurerm_data_factory_linked_service_azure_blob_storage: {holds: routing}
azurerm_data_factory_linked_service_azure_databricks: {holds: routing}
azurerm_data_factory_linked_service_azure_file_storage: {holds: routing}
azurerm_data_factory_linked_service_azure_function: {holds: routing}
azurerm_data_factory_linked_service_azure_sql_database: {holds: routing}
azurerm_data_factory_linked_service_azure_table_storage: {holds: routing}
azurerm_data_factory_linked_service_cosmosdb: {holds: routing}
azurerm_data_factory_linked_service_data_lake_storage_gen2: {holds: routing}
azurerm_data_factory_linked_service_key_vault: {holds: routing}
azurerm_data_factory_linked_service_mysql: {holds: routing}
azurerm_data_factory_linked_service_postgresql: {holds: routing}
azurerm_data_factory_linked_service_sftp: {holds: routing}
azurerm_data_factory_linked_service_snowflake: {holds: routing}
azurerm_data_factory_linked_service_sql_server: {holds: routing}
azurerm_data_factory_linked_service_synapse: {holds: routing}
azurerm_data_factory_linked_service_web: {holds: routing}
azurerm_data_factory_managed_private_endpoint: {holds: network}

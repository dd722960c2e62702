# yaml-language-server: $schema=../schema.json
# Google Cloud types.
# Sources: the documentation of hashicorp/google 7.46, and the schema of 7.33. The classes are model-labelled.

# monitoring and logging
google_billing_budget: {holds: actor}
google_cloud_asset_folder_feed: {holds: actor}
google_cloud_asset_organization_feed: {holds: actor}
google_cloud_asset_project_feed: {holds: actor}
google_cloud_quotas_quota_preference: {holds: nothing}
google_essential_contacts_contact: {holds: routing}
google_logging_log_scope: {holds: nothing}
google_logging_log_view: {holds: identity}
google_logging_saved_query: {holds: nothing}
google_monitoring_custom_service: {holds: nothing}
google_monitoring_dashboard: {holds: nothing}
google_monitoring_group: {holds: nothing}
google_monitoring_monitored_project: {holds: nothing}
google_monitoring_notification_channel: {holds: routing}
google_monitoring_service: {holds: nothing}
google_monitoring_slo: {holds: nothing}
google_monitoring_uptime_check_config: {holds: actor}
google_network_management_connectivity_test: {holds: nothing}
google_network_management_vpc_flow_logs_config: {holds: nothing}
google_project_usage_export_bucket: {holds: nothing}

# DNS and certificates
google_app_engine_application_url_dispatch_rules: {holds: routing}
google_app_engine_domain_mapping: {holds: routing}
google_app_engine_service_split_traffic: {holds: routing}
google_certificate_manager_certificate: {holds: keys, replace: new-version, restore: "issuing it again, or the key where somebody still has it"}
google_certificate_manager_certificate_issuance_config: {holds: nothing}
google_certificate_manager_certificate_map: {holds: routing}
google_certificate_manager_certificate_map_entry: {holds: routing}
google_certificate_manager_dns_authorization: {holds: routing}
google_certificate_manager_trust_config: {holds: identity}
google_cloud_run_domain_mapping: {holds: routing}
google_dns_policy: {holds: routing}
google_dns_response_policy: {holds: routing}
google_dns_response_policy_rule: {holds: routing}
google_service_directory_endpoint: {holds: routing}
google_service_networking_peered_dns_domain: {holds: routing}

# load balancers and CDN
google_compute_backend_bucket: {holds: routing}
google_compute_global_network_endpoint: {holds: routing}
google_compute_global_network_endpoint_group: {holds: routing}
google_compute_health_check: {holds: actor}
google_compute_http_health_check: {holds: actor}
google_compute_https_health_check: {holds: actor}
google_compute_instance_group: {holds: routing}
google_compute_instance_group_membership: {holds: routing}
google_compute_instance_group_named_port: {holds: routing}
google_compute_network_endpoint: {holds: routing}
google_compute_network_endpoint_group: {holds: routing}
google_compute_network_endpoints: {holds: routing}
google_compute_region_health_check: {holds: actor}
google_compute_region_network_endpoint: {holds: routing}
google_compute_region_network_endpoint_group: {holds: routing}
google_compute_region_ssl_policy: {holds: routing}
google_compute_region_target_http_proxy: {holds: routing}
google_compute_region_target_https_proxy: {holds: routing}
google_compute_region_target_tcp_proxy: {holds: routing}
google_compute_ssl_policy: {holds: routing}
google_compute_target_grpc_proxy: {holds: routing}
google_compute_target_http_proxy: {holds: routing}
google_compute_target_https_proxy: {holds: routing}
google_compute_target_instance: {holds: routing}
google_compute_target_pool: {holds: routing}
google_compute_target_ssl_proxy: {holds: routing}
google_compute_target_tcp_proxy: {holds: routing}
google_network_services_edge_cache_origin: {holds: routing}
google_network_services_edge_cache_service: {holds: routing}
google_network_services_gateway: {holds: routing}
google_network_services_grpc_route: {holds: routing}
google_network_services_http_route: {holds: routing}
google_network_services_mesh: {holds: routing}
google_network_services_tcp_route: {holds: routing}
google_network_services_tls_route: {holds: routing}

# networks
google_app_engine_firewall_rule: {holds: network}
google_compute_external_vpn_gateway: {holds: network}
google_compute_firewall_policy: {holds: network}
google_compute_firewall_policy_association: {holds: nothing, protects: {holds: network, by: attachment_target}}
google_compute_ha_vpn_gateway: {holds: network}
google_compute_network_attachment: {holds: network}
google_compute_network_firewall_policy: {holds: network}
google_compute_network_firewall_policy_association: {holds: nothing, protects: {holds: network, by: attachment_target}}
google_compute_network_peering_routes_config: {holds: network}
google_compute_node_template: {holds: nothing}
google_compute_project_default_network_tier: {holds: nothing}
google_compute_region_network_firewall_policy: {holds: network}
google_compute_region_network_firewall_policy_association: {holds: nothing, protects: {holds: network, by: attachment_target}}
google_compute_region_security_policy: {holds: network}
google_compute_region_security_policy_rule: {holds: network}
google_compute_router_interface: {holds: network}
google_compute_router_nat_address: {holds: network}
google_compute_router_peer: {holds: network}
google_compute_router_route_policy: {holds: network}
google_compute_security_policy_rule: {holds: network}
google_compute_shared_vpc_host_project: {holds: network}
google_compute_shared_vpc_service_project: {holds: network}
google_compute_vpn_gateway: {holds: network}
google_datastream_private_connection: {holds: network}
google_network_connectivity_hub: {holds: network}
google_network_connectivity_internal_range: {holds: network}
google_network_connectivity_policy_based_route: {holds: network}
google_network_connectivity_service_connection_policy: {holds: network}
google_network_connectivity_spoke: {holds: network}
google_service_networking_connection: {holds: network}
google_vpc_access_connector: {holds: network}

# compute, builds and events
google_cloudbuild_worker_pool: {holds: compute}
google_cloudbuildv2_connection: {holds: identity}
google_cloudbuildv2_repository: {holds: routing}
google_clouddeploy_target: {holds: nothing, standards: {require_approval: {safe: "true"}}}
google_compute_reservation: {holds: compute}
google_eventarc_enrollment: {holds: actor}
google_eventarc_google_api_source: {holds: actor}
google_storage_notification: {holds: actor}

# BigQuery, Dataform and indexes
google_bigquery_bi_reservation: {holds: compute}
google_bigquery_connection: {holds: identity}
google_bigquery_reservation: {holds: compute}
google_bigquery_reservation_assignment: {holds: nothing}
google_bigquery_routine: {holds: nothing, where: {data_governance_type: {DATA_MASKING: identity}}}
google_dataform_repository: {holds: data, restore: "its Git remote, which lacks the workspaces' uncommitted files", routine: [display_name]}
google_firestore_index: {holds: nothing, restore: "building it again from the documents"}

# identities
google_iap_settings: {holds: identity}
google_iap_tunnel_dest_group: {holds: identity}
google_identity_platform_default_supported_idp_config: {holds: identity}
google_identity_platform_inbound_saml_config: {holds: identity}
google_identity_platform_oauth_idp_config: {holds: identity}
google_tags_tag_key: {holds: identity}
google_tags_tag_value: {holds: identity}

# yaml-language-server: $schema=../schema.json
# Types of CDNs and DNS services.
# Sources: the documentation of cloudflare/cloudflare 4.52 and 5.22, fastly/fastly 9.5 and hashicorp/dns 3.6. The classes are model-labelled.

# Cloudflare: DNS, mail and caching
cloudflare_account_dns_settings: {holds: routing}
cloudflare_argo: {holds: routing}
cloudflare_argo_smart_routing: {holds: routing}
cloudflare_argo_tiered_caching: {holds: routing}
cloudflare_certificate_pack: {holds: routing}
cloudflare_cloud_connector_rules: {holds: routing}
cloudflare_custom_hostname: {holds: routing}
cloudflare_custom_hostname_fallback_origin: {holds: routing}
cloudflare_custom_pages: {holds: nothing}
cloudflare_dns_firewall: {holds: routing}
cloudflare_dns_zone_transfers_peer: {holds: routing}
cloudflare_email_routing_address: {holds: routing}
cloudflare_email_routing_catch_all: {holds: routing}
cloudflare_email_routing_dns: {holds: routing}
cloudflare_email_routing_rule: {holds: routing}
cloudflare_email_routing_settings: {holds: routing}
cloudflare_healthcheck: {holds: actor}
cloudflare_hostname_tls_setting: {holds: routing}
cloudflare_hyperdrive_config: {holds: routing}
cloudflare_image_variant: {holds: nothing, exposures: {never_require_signed_urls: {unsafe: "true"}}}
cloudflare_load_balancer_monitor: {holds: actor}
cloudflare_load_balancer_monitor_group: {holds: actor}
cloudflare_load_balancer_pool: {holds: routing}
cloudflare_logpush_ownership_challenge: {holds: nothing}
cloudflare_managed_transforms: {holds: routing}
cloudflare_notification_policy: {holds: actor}
cloudflare_notification_policy_webhooks: {holds: routing}
cloudflare_page_rule: {holds: routing}
cloudflare_pages_domain: {holds: routing}
cloudflare_r2_bucket_cors: {holds: nothing}
cloudflare_r2_bucket_event_notification: {holds: actor}
cloudflare_r2_custom_domain: {holds: routing, exposures: {enabled: {unsafe: "true"}}}
cloudflare_regional_hostname: {holds: routing}
cloudflare_regional_tiered_cache: {holds: routing}
cloudflare_snippet_rules: {holds: routing}
cloudflare_spectrum_application: {holds: routing}
cloudflare_tiered_cache: {holds: routing}
cloudflare_total_tls: {holds: routing}
cloudflare_universal_ssl_setting: {holds: routing}
cloudflare_url_normalization_settings: {holds: routing}
cloudflare_waiting_room: {holds: routing}
cloudflare_waiting_room_event: {holds: routing}
cloudflare_waiting_room_rules: {holds: routing}
cloudflare_waiting_room_settings: {holds: routing}
cloudflare_web_analytics_rule: {holds: nothing}
cloudflare_zone_cache_variants: {holds: routing}
cloudflare_zone_dns_settings: {holds: routing}
cloudflare_zone_dnssec: {holds: nothing, protects: {holds: routing, by: zone_id}}
cloudflare_zone_setting: {holds: routing}
cloudflare_zone_settings_override: {holds: routing}

# Cloudflare: firewalls and access
cloudflare_access_policy: {holds: identity, exposures: {decision: {unsafe: bypass}}}
cloudflare_access_rule: {holds: network}
cloudflare_account_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
cloudflare_authenticated_origin_pulls: {holds: identity}
cloudflare_authenticated_origin_pulls_settings: {holds: identity}
cloudflare_bot_management: {holds: network}
cloudflare_filter: {holds: network}
cloudflare_firewall_rule: {holds: network}
cloudflare_list_item: {holds: network}
cloudflare_origin_ca_certificate: {holds: identity}
cloudflare_page_shield_policy: {holds: network}
cloudflare_rate_limit: {holds: network}
cloudflare_user_agent_blocking_rule: {holds: network}
cloudflare_zero_trust_access_custom_page: {holds: nothing}
cloudflare_zero_trust_access_group: {holds: identity}
cloudflare_zero_trust_access_identity_provider: {holds: identity}
cloudflare_zero_trust_access_service_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
cloudflare_zero_trust_access_tag: {holds: nothing}
cloudflare_zero_trust_device_posture_rule: {holds: identity}
cloudflare_zero_trust_dns_location: {holds: network}
cloudflare_zero_trust_gateway_policy: {holds: network}
cloudflare_zero_trust_tunnel_cloudflared_config: {holds: routing}
cloudflare_zero_trust_tunnel_cloudflared_route: {holds: network}
cloudflare_zero_trust_tunnel_cloudflared_virtual_network: {holds: network}
cloudflare_zone_lockdown: {holds: network}

# Cloudflare: Workers
cloudflare_snippet: {holds: compute}
cloudflare_workers_cron_trigger: {holds: actor}
cloudflare_workers_custom_domain: {holds: routing}
cloudflare_workers_route: {holds: routing}
cloudflare_workers_script_subdomain: {holds: routing, exposures: {enabled: {unsafe: "true"}}}

# Fastly
fastly_alert: {holds: actor}
fastly_configstore: {holds: data, restore: "an export that was made before"}
fastly_custom_dashboard: {holds: nothing}
fastly_domain: {holds: routing}
fastly_domain_service_link: {holds: routing}
fastly_domain_v1: {holds: routing}
fastly_domain_v1_service_link: {holds: routing}
fastly_integration: {holds: routing}
fastly_kvstore: {holds: data, restore: "an export that was made before"}
fastly_ngwaf_account_list: {holds: network}
fastly_ngwaf_account_rule: {holds: network}
fastly_ngwaf_account_signal: {holds: network}
fastly_ngwaf_alert_datadog_integration: {holds: actor}
fastly_ngwaf_alert_jira_integration: {holds: actor}
fastly_ngwaf_alert_mailing_list_integration: {holds: actor}
fastly_ngwaf_alert_microsoft_teams_integration: {holds: actor}
fastly_ngwaf_alert_opsgenie_integration: {holds: actor}
fastly_ngwaf_alert_pagerduty_integration: {holds: actor}
fastly_ngwaf_alert_slack_integration: {holds: actor}
fastly_ngwaf_alert_webhook_integration: {holds: actor}
fastly_ngwaf_thresholds: {holds: network}
fastly_ngwaf_virtual_patches: {holds: network}
fastly_ngwaf_workspace_list: {holds: network}
fastly_ngwaf_workspace_rule: {holds: network}
fastly_ngwaf_workspace_signal: {holds: network}
fastly_object_storage_access_keys: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
fastly_service_authorization: {holds: identity, privileges: {permission: {unsafe: full}}}
# Dictionaries, ACLs and dynamic snippets can be filled outside Terraform, and are deleted with their block.
# The attributes under `where` have a value in every such block.
fastly_service_compute: {holds: compute, where: {dictionary.force_destroy: {"true": data, "false": data}, dictionary.write_only: {"true": secrets, "false": data}}, routine: [backend, domain, package, version_comment]}
fastly_service_vcl: {holds: routing, where: {acl.force_destroy: {"true": data, "false": data}, dictionary.force_destroy: {"true": data, "false": data}, dictionary.write_only: {"true": secrets, "false": data}, dynamicsnippet.type: {init: data, recv: data, hash: data, hit: data, miss: data, pass: data, fetch: data, error: data, deliver: data, log: data, none: data}}, routine: [backend, cache_setting, condition, default_host, default_ttl, director, domain, gzip, header, healthcheck, http3, request_setting, response_object, snippet, stale_if_error, stale_if_error_ttl, vcl, version_comment]}
fastly_tls_activation: {holds: routing}
fastly_tls_certificate: {holds: routing}
fastly_tls_mutual_authentication: {holds: identity}
fastly_tls_platform_certificate: {holds: routing}
fastly_tls_private_key: {holds: keys, replace: new-version, restore: "the key, where somebody still has it"}
fastly_tls_subscription: {holds: routing}
fastly_tls_subscription_validation: {holds: nothing}
fastly_user: {holds: identity, privileges: {role: {unsafe: superuser}}}

# DNS updates
dns_aaaa_record_set: {holds: routing}
dns_cname_record: {holds: routing}
dns_mx_record_set: {holds: routing}
dns_ns_record_set: {holds: routing}
dns_ptr_record: {holds: routing}
dns_srv_record_set: {holds: routing}
dns_txt_record_set: {holds: routing}

# yaml-language-server: $schema=schema.json
# What Azure resource types hold, which attributes protect them, and who can reach them.
# Sources: documentation of the hashicorp/azurerm provider 4.x, hashicorp/azuread 3.x and of the services themselves.

azurerm_resource_group: {holds: data, identity: [name], restore: nothing; a group takes its resources along}
azurerm_management_lock: {holds: nothing, protects: {holds: data, by: scope}}
azurerm_subscription: {holds: data, identity: [subscription_name]}

# No plan shows what a template makes, changes or takes away; "Complete" deletes all in the group that the template leaves out.
azurerm_resource_group_template_deployment:
  holds: data
  acts: {deployment_mode: {unsafe: Complete}, template_content: {unsafe: "*"}, parameters_content: {unsafe: "*"}, template_spec_version_id: {unsafe: "*"}}
  beyond: "true"
  identity: [resource_group_name, name]
  restore: nothing; a deployment takes its resources along
azurerm_subscription_template_deployment: {holds: data, acts: {template_content: {unsafe: "*"}, parameters_content: {unsafe: "*"}, template_spec_version_id: {unsafe: "*"}}, beyond: "true", identity: [name]}
azurerm_management_group_template_deployment: {holds: data, acts: {template_content: {unsafe: "*"}, parameters_content: {unsafe: "*"}, template_spec_version_id: {unsafe: "*"}}, beyond: "true", identity: [name]}
azurerm_tenant_template_deployment: {holds: data, acts: {template_content: {unsafe: "*"}, parameters_content: {unsafe: "*"}, template_spec_version_id: {unsafe: "*"}}, beyond: "true", identity: [name]}

# databases
azurerm_mssql_server: {holds: data, standards: {azuread_administrator.azuread_authentication_only: {safe: "true"}, azuread_administrator.object_id: {safe: unchanged}}, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name], restore: nothing; a server takes its databases and their backups along}
azurerm_mssql_database: {holds: data, protections: {transparent_data_encryption_enabled: {safe: "true"}}, backups: {short_term_retention_policy.retention_days: {safe: increasing, floor: 1}, long_term_retention_policy: {safe: present}, geo_backup_enabled: {safe: "true"}, storage_account_type: {safe: not Local}, long_term_retention_policy.weekly_retention: {safe: unchanged}, long_term_retention_policy.monthly_retention: {safe: unchanged}, long_term_retention_policy.yearly_retention: {safe: unchanged}}, standards: {threat_detection_policy.state: {safe: Enabled}}, identity: [name], restore: "a point in time, while its server is there"}
azurerm_mssql_managed_instance: {holds: data, exposures: {public_data_endpoint_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_mssql_server_extended_auditing_policy: {holds: nothing, backups: {retention_in_days: {safe: increasing, floor: 1, absent: forever}}}
azurerm_mssql_database_extended_auditing_policy: {holds: nothing, backups: {retention_in_days: {safe: increasing, floor: 1, absent: forever}}}
azurerm_mssql_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_postgresql_flexible_server: {holds: data, backups: {backup_retention_days: {safe: increasing, floor: 7}, geo_redundant_backup_enabled: {safe: "true"}}, standards: {high_availability.mode: {safe: present}}, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name], restore: "its backups, which Azure keeps for five days after the server is gone"}
azurerm_postgresql_flexible_server_database: {holds: data, identity: [name], restore: "a point in time of its server, into a new server"}
azurerm_postgresql_flexible_server_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_postgresql_server: {holds: data, backups: {backup_retention_days: {safe: increasing, floor: 7}}, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_mysql_flexible_server: {holds: data, backups: {backup_retention_days: {safe: increasing, floor: 1}}, exposures: {public_network_access: {unsafe: Enabled}}, identity: [name], restore: "its backups, which Azure keeps for five days after the server is gone"}
azurerm_mysql_flexible_database: {holds: data, identity: [name], restore: "a point in time of its server, into a new server"}
azurerm_mysql_flexible_server_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_mariadb_server: {holds: data, identity: [name]}
azurerm_cosmosdb_account: {holds: data, backups: {backup.retention_in_hours: {safe: increasing, floor: 8}, backup.tier: {safe: not Continuous7Days}, backup.storage_redundancy: {safe: not Local}}, exposures: {public_network_access_enabled: {unsafe: "true"}, ip_range_filter: {unsafe: "0.0.0.0"}}, doors: [{sources: ip_range_filter}], identity: [name], restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"}
azurerm_cosmosdb_sql_database: {holds: data, identity: [name], restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"}
azurerm_cosmosdb_sql_container: {holds: data, acts: {default_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, identity: [name], restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"}
azurerm_cosmosdb_mongo_database: {holds: data, identity: [name]}
azurerm_cosmosdb_mongo_collection: {holds: data, acts: {default_ttl_seconds: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, identity: [name]}
azurerm_cosmosdb_cassandra_keyspace: {holds: data, identity: [name]}
azurerm_cosmosdb_cassandra_table: {holds: data, acts: {default_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, identity: [name]}
azurerm_cosmosdb_gremlin_database: {holds: data, identity: [name]}
azurerm_cosmosdb_gremlin_graph: {holds: data, acts: {default_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, identity: [name]}
azurerm_cosmosdb_table: {holds: data, identity: [name]}
azurerm_redis_cache: {holds: data, backups: {redis_configuration.rdb_backup_enabled: {safe: "true"}}, standards: {redis_configuration.authentication_enabled: {safe: "true"}, non_ssl_port_enabled: {safe: "false"}}, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_redis_firewall_rule: {holds: network, doors: [{sources: start_ip-end_ip}], identity: [name]}
azurerm_synapse_workspace: {holds: data, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_synapse_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_kusto_cluster: {holds: data, identity: [name]}
azurerm_kusto_database: {holds: data, identity: [name]}
azurerm_mssql_managed_database: {holds: data, backups: {short_term_retention_days: {safe: increasing, floor: 1}}, identity: [name]}
azurerm_cosmosdb_postgresql_cluster: {holds: data, identity: [name]}
azurerm_mongo_cluster: {holds: data, identity: [name]}
azurerm_managed_redis: {holds: data, identity: [name]}
azurerm_databricks_workspace: {holds: data, identity: [name]}
azurerm_machine_learning_workspace: {holds: data, identity: [name]}
azurerm_app_configuration: {holds: data, identity: [name]}
azurerm_search_service: {holds: data, identity: [name]}
azurerm_healthcare_fhir_service: {holds: data, identity: [name]}
azurerm_oracle_autonomous_database: {holds: data, identity: [name]}
azurerm_postgresql_flexible_server_active_directory_administrator: {holds: identity, privileges: {object_id: {unsafe: "*"}}}

# objects, files and disks
azurerm_storage_account:
  holds: data
  backups: {blob_properties.versioning_enabled: {safe: "true"}, blob_properties.delete_retention_policy.days: {safe: increasing, floor: 1}, blob_properties.container_delete_retention_policy.days: {safe: increasing, floor: 1}, blob_properties.restore_policy.days: {safe: increasing, floor: 1}, share_properties.retention_policy.days: {safe: increasing, floor: 1}, account_replication_type: {safe: not LRS}, immutability_policy.period_since_creation_in_days: {safe: increasing, floor: 1}}
  exposures: {allow_nested_items_to_be_public: {unsafe: "true"}, network_rules.default_action: {unsafe: Allow}}
  standards: {https_traffic_only_enabled: {safe: "true"}, shared_access_key_enabled: {safe: "false"}, sftp_enabled: {safe: "false"}, local_user_enabled: {safe: "false"}, public_network_access_enabled: {safe: "false"}}
  doors: [{in: network_rules, sources: ip_rules}]
  filled: [network_rules]
  identity: [name]
  restore: "recovery of the account within 14 days, which Azure does not promise, and only while its name and resource group are as they were"
azurerm_storage_account_network_rules: {holds: network, exposures: {default_action: {unsafe: Allow}}}
azurerm_storage_container: {holds: data, exposures: {container_access_type: {unsafe: [blob, container]}}, identity: [name], restore: "soft delete of containers, where it was on"}
azurerm_storage_blob: {holds: data, replace: new-version, where: {type: {Page: data, Append: data}}, identity: [name], restore: "an earlier version or soft delete, where they were on"}
azurerm_storage_data_lake_gen2_filesystem: {holds: data, identity: [storage_account_id, name]}
azurerm_storage_data_lake_gen2_path: {holds: data, identity: [storage_account_id, filesystem_name, path]}
azurerm_storage_share: {holds: data, identity: [name], restore: "soft delete of shares, where it was on, or a backup in a vault"}
azurerm_storage_table: {holds: data, identity: [name]}
azurerm_storage_queue: {holds: data, identity: [name]}
azurerm_storage_management_policy:
  holds: nothing
  acts:
    rule.actions.base_blob.delete_after_days_since_modification_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    # from there nothing is read before it was brought back, which takes hours
    rule.actions.base_blob.tier_to_archive_after_days_since_modification_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.base_blob.tier_to_archive_after_days_since_creation_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.base_blob.tier_to_archive_after_days_since_last_access_time_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.base_blob.delete_after_days_since_creation_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.base_blob.delete_after_days_since_last_access_time_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.snapshot.delete_after_days_since_creation_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.version.delete_after_days_since_creation: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
azurerm_managed_disk: {holds: data, standards: {network_access_policy: {safe: not AllowAll}}, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name], restore: "a snapshot or a backup"}
azurerm_snapshot: {holds: data, identity: [name]}
azurerm_netapp_volume: {holds: data, identity: [name]}
azurerm_netapp_pool: {holds: data, identity: [name]}
azurerm_netapp_snapshot: {holds: data, identity: [name]}
azurerm_elastic_san_volume: {holds: data, identity: [name]}
azurerm_shared_image_gallery: {holds: data, identity: [name]}
azurerm_restore_point_collection: {holds: data, identity: [name]}
azurerm_virtual_machine_restore_point: {holds: data, identity: [name]}
azurerm_virtual_machine_restore_point_collection: {holds: data, identity: [name]}
azurerm_container_registry: {holds: data, standards: {admin_enabled: {safe: "false"}, public_network_access_enabled: {safe: "false"}}, exposures: {anonymous_pull_enabled: {unsafe: "true"}}, acts: {retention_policy_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, identity: [name]}
azurerm_recovery_services_vault: {holds: data, protections: {soft_delete_enabled: {safe: "true"}, immutability: {safe: not Disabled}}, backups: {storage_mode_type: {safe: not LocallyRedundant}, cross_region_restore_enabled: {safe: "true"}}, identity: [name]}
azurerm_data_protection_backup_vault: {holds: data, protections: {soft_delete: {safe: not Off}, retention_duration_in_days: {safe: increasing, floor: 14}}, identity: [name]}
azurerm_backup_policy_vm: {holds: nothing, protects: {holds: data, by: recovery_vault_name}, backups: {backup.frequency: {safe: not Weekly}, retention_daily.count: {safe: increasing, floor: 1}, retention_weekly.count: {safe: increasing, floor: 1}, retention_monthly.count: {safe: increasing, floor: 1}, retention_yearly.count: {safe: increasing, floor: 1}}}
azurerm_backup_protected_vm: {holds: nothing, protects: {holds: data, by: source_vm_id}, backups: {protection_state: {safe: not ProtectionStopped}, backup_policy_id: {safe: unchanged}}}
azurerm_backup_policy_file_share: {holds: nothing, protects: {holds: data, by: recovery_vault_name}, backups: {backup.frequency: {safe: not Weekly}, retention_daily.count: {safe: increasing, floor: 1}, retention_weekly.count: {safe: increasing, floor: 1}, retention_monthly.count: {safe: increasing, floor: 1}, retention_yearly.count: {safe: increasing, floor: 1}}}
azurerm_backup_policy_vm_workload: {holds: nothing, protects: {holds: data, by: recovery_vault_name}, backups: {protection_policy.retention_daily.count: {safe: increasing, floor: 1}, protection_policy.simple_retention.count: {safe: increasing, floor: 1}}}
azurerm_backup_protected_file_share: {holds: nothing, protects: {holds: data, by: source_file_share_name}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_disk: {holds: nothing, protects: {holds: data, by: disk_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_blob_storage: {holds: nothing, protects: {holds: data, by: storage_account_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_postgresql_flexible_server: {holds: nothing, protects: {holds: data, by: server_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_storage_container_immutability_policy: {holds: nothing, protects: {holds: data, by: storage_container_resource_manager_id}, protections: {immutability_period_in_days: {safe: increasing, floor: 1}}}

# keys, secrets and identity
azurerm_key_vault:
  holds: keys
  protections: {purge_protection_enabled: {safe: "true"}, soft_delete_retention_days: {safe: increasing, floor: 7}}
  exposures: {network_acls.default_action: {unsafe: Allow}}
  privileges: {access_policy.secret_permissions: {unsafe: [Get, Backup, Set, Delete, Purge]}, access_policy.key_permissions: {unsafe: [Decrypt, UnwrapKey, Delete, Purge]}}
  holders: [access_policy.object_id]
  standards: {public_network_access_enabled: {safe: "false"}, enabled_for_template_deployment: {safe: "false"}, enabled_for_deployment: {safe: "false"}}
  filled: [network_acls, access_policy]
  identity: [name]
  restore: recovery within soft delete
azurerm_key_vault_key: {holds: keys, acts: {expiration_date: {unsafe: "*"}}, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_key_vault_secret: {holds: secrets, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_key_vault_certificate: {holds: keys, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_key_vault_managed_hardware_security_module: {holds: keys, protections: {purge_protection_enabled: {safe: "true"}}, identity: [name]}
azurerm_disk_encryption_set: {holds: nothing, protects: {holds: data, by: key_vault_key_id}, protections: {key_vault_key_id: {safe: unchanged}}}
azurerm_app_service_certificate: {holds: keys, identity: [name]}
azurerm_app_service_domain: {holds: data, identity: [name], restore: nothing; anybody may take the domain once it is free}
# A permission is for everything in the vault.
azurerm_key_vault_access_policy: {holds: identity, privileges: {secret_permissions: {unsafe: [Get, Backup, Set, Delete, Purge]}, key_permissions: {unsafe: [Decrypt, UnwrapKey, Delete, Purge]}}}
azurerm_user_assigned_identity: {holds: identity, identity: [name]}
azurerm_federated_identity_credential: {holds: identity, standards: {subject: {safe: unchanged}, issuer: {safe: unchanged}}, credential: "true", identity: [name]}
azurerm_role_assignment:
  holds: identity
  privileges:
    role_definition_name: {unsafe: [Owner, Contributor, "*Admin*", "Storage Blob Data *", "Storage Account *", Reader and Data Access, "Key Vault Secrets *", Key Vault Crypto Officer, Key Vault Crypto User, "Key Vault Certificate*", Key Vault Contributor, Automation Contributor, Virtual Machine Contributor, DocumentDB Account Contributor, Managed Identity Contributor, Managed Identity Operator, "SQL * Contributor", "Azure Kubernetes Service *Cluster*"]}
    # the same roles by id: Owner, Contributor, User Access Administrator, Role Based Access Control Administrator; Storage Blob Data
    # Owner, Contributor and Reader; Key Vault Secrets User and Officer, Contributor and Administrator; Automation Contributor
    role_definition_id: {unsafe: ["*8e3af657-a8ff-443c-a75c-2fe8c4bcb635", "*b24988ac-6180-42a0-ab88-20f7382dd24c", "*18d7d88d-d35e-4fb5-a5c3-7773c20a72d9", "*f58310d9-a9f6-439a-9e8d-f62e7b41a168", "*b7e6dc6d-f1e8-4753-8033-0f276bb0955b", "*ba92f5b4-2d11-453d-a403-e96b0029c9fe", "*2a2b9908-6ea1-4ae2-8e65-a410df84e7d1", "*4633458b-17de-408a-b874-0445c86b69e6", "*b86a8fe4-44ce-4948-aee5-eccb2c155cd7", "*f25e0fa2-a7c8-4377-a976-54943a77a395", "*00482a5a-887f-4fb3-b363-3b7fe8e74483", "*f353d9bd-d4a6-484e-a77a-8050b599b867"]}
# For a while, or for whoever asks for it then; and roles that only a database or a vault of its own knows.
"azurerm_*_role_assignment": {holds: identity, privileges: {role_definition_id: {unsafe: "*"}}}
azurerm_role_definition: {holds: identity, privileges: {permissions.actions: {unsafe: ["\\*", "*/\\*", "Microsoft.Authorization/*", "*/runCommand/action", "*/listKeys/action", "*/vaults/write"]}, permissions.data_actions: {unsafe: ["\\*", "*/\\*"]}}, identity: [name]}
# A guard rail of a subscription or a group of them.
azurerm_subscription_policy_assignment: {holds: nothing, protects: {holds: identity, by: subscription_id}, protections: {enforce: {safe: "true"}}}
azurerm_resource_group_policy_assignment: {holds: nothing, protects: {holds: identity, by: resource_group_id}, protections: {enforce: {safe: "true"}}}
azurerm_management_group_policy_assignment: {holds: nothing, protects: {holds: identity, by: management_group_id}, protections: {enforce: {safe: "true"}}}
azurerm_resource_group_policy_exemption: {holds: identity, privileges: {exemption_category: {unsafe: "*"}}, identity: [name]}
azurerm_subscription_policy_exemption: {holds: identity, privileges: {exemption_category: {unsafe: "*"}}, identity: [name]}
azurerm_security_center_subscription_pricing: {holds: nothing, protections: {tier: {safe: not Free}}}
azuread_application: {holds: identity, standards: {sign_in_audience: {safe: AzureADMyOrg}}, identity: [display_name]}
azuread_application_certificate: {holds: keys, replace: new-version, credential: "true"}
# Whoever the other provider calls by this subject can act as the application.
azuread_application_federated_identity_credential: {holds: identity, standards: {subject: {safe: unchanged}, issuer: {safe: unchanged}}, credential: "true"}
azuread_app_role_assignment: {holds: identity, privileges: {app_role_id: {unsafe: "*"}}}
azuread_conditional_access_policy: {holds: nothing, protects: {holds: identity, by: display_name}, protections: {state: {safe: enabled}}, privileges: {conditions.users.excluded_users: {unsafe: "?*"}, conditions.users.excluded_groups: {unsafe: "?*"}}}
azuread_application_password: {holds: secrets, replace: new-version, credential: "true"}
azuread_service_principal: {holds: identity}
azuread_service_principal_password: {holds: secrets, replace: new-version, credential: "true"}
azuread_group: {holds: identity, identity: [display_name]}
azuread_group_member: {holds: identity, privileges: {member_object_id: {unsafe: "*"}}}
azuread_directory_role_assignment: {holds: identity, privileges: {role_id: {unsafe: "*"}}}
azuread_directory_role_member: {holds: identity, privileges: {member_object_id: {unsafe: "*"}}}
azuread_directory_role_eligibility_schedule_request: {holds: identity, privileges: {role_definition_id: {unsafe: "*"}}}
azuread_administrative_unit_role_member: {holds: identity, privileges: {member_object_id: {unsafe: "*"}}}
"azuread_privileged_access_group_*_schedule": {holds: identity, privileges: {principal_id: {unsafe: "*"}}}
azuread_user: {holds: identity, identity: [user_principal_name]}

# clusters and compute
azurerm_kubernetes_cluster:
  holds: data
  # Without ranges the whole world may speak to its API.
  doors:
    - sources: api_server_access_profile.authorized_ip_ranges
      when: {private_cluster_enabled: ["false", absent]}
      unless: api_server_access_profile.authorized_ip_ranges
  standards: {local_account_disabled: {safe: "true"}, run_command_enabled: {safe: "false"}}
  privileges: {azure_active_directory_role_based_access_control.admin_group_object_ids: {unsafe: "?*"}}
  identity: [name]
  restore: nothing; a cluster takes what runs in it along
azurerm_kubernetes_cluster_node_pool: {holds: compute, identity: [name]}
# As on AWS: machines are replaced with their system disk, and disks for data are things of their own or said to go along.
azurerm_linux_virtual_machine: {holds: compute, privileges: {disable_password_authentication: {unsafe: "false"}}, identity: [name], restore: a backup or snapshot of its disks}
azurerm_windows_virtual_machine: {holds: compute, identity: [name], restore: a backup or snapshot of its disks}
azurerm_virtual_machine: {holds: compute, where: {delete_data_disks_on_termination: {"true": data}}, protections: {delete_os_disk_on_termination: {safe: "false"}, delete_data_disks_on_termination: {safe: "false"}}, identity: [name]}
azurerm_linux_virtual_machine_scale_set: {holds: compute, exposures: {network_interface.ip_configuration.public_ip_address.name: {unsafe: "?*"}}, identity: [name]}
azurerm_windows_virtual_machine_scale_set: {holds: compute, exposures: {network_interface.ip_configuration.public_ip_address.name: {unsafe: "?*"}}, identity: [name]}
azurerm_linux_web_app: {holds: compute, backups: {backup.schedule.retention_period_days: {safe: increasing, floor: 1}}, standards: {auth_settings_v2.auth_enabled: {safe: "true"}, auth_settings_v2.require_authentication: {safe: "true"}, enabled: {safe: "true"}, https_only: {safe: "true"}, site_config.ip_restriction_default_action: {safe: Deny}}, identity: [name]}
azurerm_windows_web_app: {holds: compute, backups: {backup.schedule.retention_period_days: {safe: increasing, floor: 1}}, standards: {auth_settings_v2.auth_enabled: {safe: "true"}, auth_settings_v2.require_authentication: {safe: "true"}, enabled: {safe: "true"}, https_only: {safe: "true"}, site_config.ip_restriction_default_action: {safe: Deny}}, identity: [name]}
azurerm_linux_function_app: {holds: compute, identity: [name]}
azurerm_service_plan: {holds: compute, identity: [name]}
azurerm_container_app: {holds: compute, exposures: {ingress.external_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_container_group: {holds: compute, exposures: {ip_address_type: {unsafe: Public}}, identity: [name]}
azurerm_dev_test_global_vm_shutdown_schedule: {holds: actor, acts: {enabled: {unsafe: "true"}}}
azurerm_virtual_machine_run_command: {holds: actor, acts: {source.script: {unsafe: "*"}, source.script_uri: {unsafe: "*"}, source.command_id: {unsafe: "*"}}, beyond: "true", identity: [name]}
azurerm_virtual_machine_extension: {holds: actor, acts: {settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}, protected_settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}}, beyond: "true", identity: [virtual_machine_id, name]}
azurerm_automation_schedule: {holds: actor, acts: {frequency: {unsafe: "*"}}, identity: [name]}
azurerm_logic_app_workflow: {holds: actor, identity: [name]}
azurerm_servicebus_namespace: {holds: data, identity: [name]}
azurerm_servicebus_queue: {holds: data, identity: [name]}
azurerm_windows_function_app: {holds: compute, identity: [name]}
azurerm_monitor_scheduled_query_rules_alert_v2: {holds: actor, protections: {enabled: {safe: "true"}}, identity: [name]}
azurerm_monitor_activity_log_alert: {holds: actor, protections: {enabled: {safe: "true"}}, identity: [name]}
azurerm_servicebus_topic: {holds: data, identity: [name]}
azurerm_servicebus_subscription: {holds: data, identity: [name]}
azurerm_iothub: {holds: data, identity: [name]}
azurerm_api_management: {holds: data, identity: [name], restore: recovery within soft delete}
azurerm_eventhub_namespace: {holds: data, identity: [name]}
azurerm_eventhub: {holds: data, backups: {message_retention: {safe: increasing, floor: 1}, retention_description.retention_time_in_hours: {safe: increasing, floor: 1}}, identity: [name]}
azurerm_log_analytics_workspace: {holds: data, backups: {retention_in_days: {safe: increasing, floor: 30}}, identity: [name], restore: "soft delete within 14 days, unless it was deleted for good"}
azurerm_monitor_diagnostic_setting: {holds: nothing, identity: [name]}
azurerm_monitor_metric_alert: {holds: actor, protections: {enabled: {safe: "true"}}, identity: [name]}

# network and routing
azurerm_virtual_network: {holds: network, identity: [name]}
azurerm_subnet: {holds: network, identity: [name]}
azurerm_network_interface: {holds: network, exposures: {ip_configuration.public_ip_address_id: {unsafe: "?*"}}, identity: [name]}
azurerm_network_security_group:
  holds: network
  doors:
    - in: security_rule
      sources: [source_address_prefix, source_address_prefixes]
      ports: [destination_port_range, destination_port_ranges]
      protocol: protocol
      when: {direction: Inbound, access: Allow}
  filled: [security_rule]
  identity: [name]
azurerm_network_security_rule:
  holds: network
  doors:
    - sources: [source_address_prefix, source_address_prefixes]
      ports: [destination_port_range, destination_port_ranges]
      protocol: protocol
      when: {direction: Inbound, access: Allow}
      of: network_security_group_name
      to: [destination_address_prefix, destination_address_prefixes]
  identity: [name]
azurerm_subnet_network_security_group_association: {holds: nothing, protects: {holds: network, by: subnet_id}}
azurerm_firewall: {holds: network, identity: [name]}
azurerm_public_ip: {holds: network, identity: [name]}
azurerm_nat_gateway: {holds: network, identity: [name]}
azurerm_route_table: {holds: network, standards: {route.next_hop_type: {safe: not Internet}}, identity: [name]}
azurerm_virtual_network_gateway: {holds: network, identity: [name]}
azurerm_virtual_network_peering: {holds: network, identity: [name]}
azurerm_private_endpoint: {holds: network, identity: [name]}
azurerm_lb: {holds: routing, identity: [name]}
azurerm_application_gateway: {holds: routing, identity: [name]}
azurerm_cdn_frontdoor_profile: {holds: routing, identity: [name]}
# A zone takes its records along, also those that were made by hand or by a program.
azurerm_dns_zone: {holds: data, identity: [name], restore: nothing; a new zone gets other name servers}
azurerm_dns_a_record: {holds: routing, identity: [zone_name, name]}
azurerm_dns_cname_record: {holds: routing, identity: [zone_name, name]}
azurerm_private_dns_zone: {holds: data, identity: [name]}
azurerm_dns_txt_record: {holds: routing, identity: [zone_name, name]}
azurerm_dns_mx_record: {holds: routing, identity: [zone_name, name]}
azurerm_dns_aaaa_record: {holds: routing, identity: [zone_name, name]}
azurerm_firewall_policy_rule_collection_group: {holds: network, doors: [{in: nat_rule_collection.rule, sources: source_addresses, ports: destination_ports, protocol: protocols}], identity: [name]}

# Whatever Azure has, by the name of its own interface. What it gives up is told by the names in its body.
azapi_resource:
  holds: unknown
  where:
    type:
      "Microsoft.DBfor*": data
      "Microsoft.Sql/*": data
      "Microsoft.DocumentDB/*": data
      "Microsoft.Cache/*": data
      "Microsoft.Storage/*": data
      "Microsoft.NetApp/*": data
      "Microsoft.Compute/disks@*": data
      "Microsoft.Compute/snapshots@*": data
      "Microsoft.RecoveryServices/*": data
      "Microsoft.DataProtection/*": data
      "Microsoft.ContainerRegistry/*": data
      "Microsoft.ContainerService/*": data
      "Microsoft.Resources/resourceGroups@*": data
      "Microsoft.KeyVault/*": keys
      "Microsoft.ManagedIdentity/*": identity
      "Microsoft.Authorization/*": identity
      "Microsoft.Network/*": network
      "Microsoft.Web/*": compute
      "Microsoft.App/*": compute
  identity: [type, parent_id, name]
azapi_update_resource: {holds: actor, acts: {body: {unsafe: "*"}}, beyond: "true"}
azapi_resource_action: {holds: actor, acts: {action: {unsafe: "*"}, method: {unsafe: [PUT, PATCH, DELETE]}}, beyond: "true"}

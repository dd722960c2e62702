# yaml-language-server: $schema=schema.json
# What Azure resource types hold, which attributes protect them, and who can reach them.
# Sources: the schemas of hashicorp/azurerm 4.74.0 and hashicorp/azuread 3.8.0, and plans that these made without a cloud; their
# documentation and that of the services. azurerm_mariadb_server is of 3.x; azapi is from its documentation alone.
# The updates that replace a node pool or a Redis database are from the documentation and source of azurerm 5.2.

azurerm_resource_group: {holds: data, identity: [name], restore: nothing; a group takes its resources along}
azurerm_management_lock: {holds: nothing, protects: {holds: data, by: scope}}
azurerm_subscription: {holds: data, identity: [subscription_name]}
azurerm_managed_application: {holds: data, identity: [name], restore: "nothing; a deployment takes its resources along"}
azurerm_dev_test_lab: {holds: data, identity: [name]}
azurerm_aadb2c_directory: {holds: data, identity: [domain_name]}
azurerm_active_directory_domain_service: {holds: data, identity: [domain_name]}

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
azurerm_blueprint_assignment: {holds: actor, acts: {version_id: {unsafe: "*"}, parameter_values: {unsafe: "*"}}, beyond: "true", identity: [name]}
"azurerm_resource_deployment_script_*": {holds: actor, acts: {script_content: {unsafe: "*"}, primary_script_uri: {unsafe: "*"}}, beyond: "true", identity: [name]}
"azurerm_*_policy_remediation": {holds: actor, acts: {policy_assignment_id: {unsafe: "*"}}, beyond: "true", identity: [name]}

# databases
azurerm_mssql_server:
  holds: data
  standards: {azuread_administrator.azuread_authentication_only: {safe: "true"}, azuread_administrator.object_id: {safe: unchanged}, azuread_administrator.login_username: {safe: "not ?*"}}
  exposures: {public_network_access_enabled: {unsafe: "true"}}
  identity: [name]
  restore: nothing; a server takes its databases and their backups along
  routine: [administrator_login_password, administrator_login_password_wo_version, connection_policy, minimum_tls_version]
  notes:
    - effect: clients without a private connection are locked out
      to: "false"
      changes: [public_network_access_enabled]
    - effect: clients that log in with a SQL password are locked out
      to: "true"
      changes: [azuread_administrator.azuread_authentication_only]
  hardening:
    express_vulnerability_assessment_enabled: {safe: "true"}
azurerm_mssql_database:
  holds: data
  protections: {transparent_data_encryption_enabled: {safe: "true"}}
  backups: {short_term_retention_policy.retention_days: {safe: increasing, floor: 1}, long_term_retention_policy: {safe: present}, geo_backup_enabled: {safe: "true"}, storage_account_type: {safe: Local < Zone < Geo < GeoZone}, long_term_retention_policy.weekly_retention: {safe: increasing, floor: 1}, long_term_retention_policy.monthly_retention: {safe: increasing, floor: 1}, long_term_retention_policy.yearly_retention: {safe: increasing, floor: 1}}
  standards: {threat_detection_policy.state: {safe: Enabled}}
  identity: [name]
  restore: "a point in time, while its server is there"
  routine: [
    auto_pause_delay_in_minutes, elastic_pool_id, license_type, maintenance_configuration_name, max_size_gb, min_capacity,
    read_replica_count, read_scale, sku_name, zone_redundant]
  notes:
    - effect: "the database restarts on other hardware at the end of the scaling, and drops its connections"
      changes: [elastic_pool_id, sku_name]
azurerm_mssql_managed_instance:
  holds: data
  exposures: {public_data_endpoint_enabled: {unsafe: "true"}}
  backups: {storage_account_type: {safe: LRS < ZRS < GRS < GZRS}}
  standards: {azure_active_directory_administrator.object_id: {safe: unchanged}}
  identity: [name]
  restore: "a long-term backup of each database, where one was kept"
  routine: [
    administrator_login_password, license_type, maintenance_configuration_name, minimum_tls_version, sku_name, storage_size_in_gb, vcores,
    zone_redundant_enabled]
  notes:
    - effect: "the instance restarts on other hardware at the end of the scaling, and drops its connections"
      changes: [sku_name, vcores]
azurerm_mssql_server_extended_auditing_policy: {holds: nothing, backups: {retention_in_days: {safe: increasing, floor: 1, absent: forever}}}
azurerm_mssql_database_extended_auditing_policy: {holds: nothing, backups: {retention_in_days: {safe: increasing, floor: 1, absent: forever}}}
azurerm_mssql_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_mssql_job_step: {holds: actor, acts: {sql_script: {unsafe: "*"}, job_target_group_id: {unsafe: "*"}}, beyond: "true", identity: [job_id, name]}
azurerm_mssql_job_schedule: {holds: actor, acts: {type: {unsafe: "*"}}, effect: the job's SQL runs on that schedule}
azurerm_postgresql_flexible_server:
  holds: data
  backups: {backup_retention_days: {safe: increasing, floor: 7}, geo_redundant_backup_enabled: {safe: "true"}}
  standards: {high_availability.mode: {safe: present}}
  exposures: {public_network_access_enabled: {unsafe: "true"}}
  identity: [name]
  restore: "its backups, which Azure keeps for five days after the server is gone"
  disrupts:
    - effect: a replica stops following its source for good
      from: [Replica, "*AsyncReplica", absent]
      changes: [replication_role]
  routine: [
    administrator_password, administrator_password_wo_version, auto_grow_enabled, high_availability, maintenance_window, sku_name,
    storage_mb, storage_tier, version]
  notes:
    - effect: clients without a private connection are locked out
      to: "false"
      changes: [public_network_access_enabled]
    - effect: "the database restarts during the apply, and drops its connections"
      changes: [sku_name, version]
azurerm_postgresql_flexible_server_database: {holds: data, identity: [name], restore: "a point in time of its server, into a new server"}
azurerm_postgresql_flexible_server_backup: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_postgresql_flexible_server_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_postgresql_server:
  holds: data
  backups: {backup_retention_days: {safe: increasing, floor: 7}}
  exposures: {public_network_access_enabled: {unsafe: "true"}}
  identity: [name]
  restore: "its backups, which Azure keeps for five days after the server is gone"
  routine: [administrator_login_password, auto_grow_enabled, sku_name, storage_mb]
  notes:
    - effect: clients without a private connection are locked out
      to: "false"
      changes: [public_network_access_enabled]
    - effect: "the database restarts during the apply, and drops its connections"
      changes: [sku_name]
  hardening:
    ssl_enforcement_enabled: {safe: "true"}
    ssl_minimal_tls_version_enforced: {safe: TLSEnforcementDisabled < TLS1_0 < TLS1_1 < TLS1_2}
azurerm_postgresql_database: {holds: data, identity: [name], restore: "a point in time of its server, into a new server"}
azurerm_postgresql_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_mysql_flexible_server:
  holds: data
  backups: {backup_retention_days: {safe: increasing, floor: 1}}
  exposures: {public_network_access: {unsafe: Enabled}}
  identity: [name]
  restore: "its backups, which Azure keeps for five days after the server is gone"
  disrupts:
    - effect: a replica stops following its source for good
      from: [Replica, "*AsyncReplica", absent]
      changes: [replication_role]
  routine: [
    administrator_password, administrator_password_wo_version, high_availability, maintenance_window, sku_name, storage.auto_grow_enabled,
    storage.io_scaling_enabled, storage.iops, storage.size_gb, version]
  notes:
    - effect: "the database restarts during the apply, and drops its connections"
      changes: [sku_name, version]
azurerm_mysql_flexible_database: {holds: data, identity: [name], restore: "a point in time of its server, into a new server"}
azurerm_mysql_flexible_server_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_mariadb_server: {holds: data, identity: [name], restore: "its backups, which Azure keeps for five days after the server is gone"}
azurerm_cosmosdb_account:
  holds: data
  backups: {backup.interval_in_minutes: {safe: decreasing}, backup.retention_in_hours: {safe: increasing, floor: 8}, backup.tier: {safe: not Continuous7Days}, backup.storage_redundancy: {safe: Local < Zone < Geo}}
  exposures: {public_network_access_enabled: {unsafe: "true"}, ip_range_filter: {unsafe: "0.0.0.0"}}
  doors: [{sources: ip_range_filter}]
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  routine: [
    automatic_failover_enabled, burst_capacity_enabled, capacity, consistency_policy, cors_rule, minimal_tls_version, mongo_server_version]
  notes:
    - effect: clients without a private connection are locked out
      to: "false"
      changes: [public_network_access_enabled]
    - effect: clients that use an access key or a signature made with one are locked out
      to: "true"
      changes: [local_authentication_disabled]
  hardening:
    access_key_metadata_writes_enabled: {safe: "false"}
    local_authentication_disabled: {safe: "true"}
azurerm_cosmosdb_sql_database:
  holds: data
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  routine: [autoscale_settings, throughput]
azurerm_cosmosdb_sql_container:
  holds: data
  acts: {default_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, analytical_storage_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: items are deleted that many seconds after their last change
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  expires: [{after: [default_ttl, analytical_storage_ttl]}]
  routine: [autoscale_settings, indexing_policy, throughput]
azurerm_cosmosdb_mongo_database:
  holds: data
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  routine: [autoscale_settings, throughput]
azurerm_cosmosdb_mongo_collection:
  holds: data
  acts: {default_ttl_seconds: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, analytical_storage_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: items are deleted that many seconds after their last change
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  expires: [{after: [default_ttl_seconds, analytical_storage_ttl]}]
  routine: [autoscale_settings, index, throughput]
azurerm_cosmosdb_cassandra_keyspace: {holds: data, identity: [name], restore: "a request to Azure's support, at once", routine: [autoscale_settings, throughput]}
azurerm_cosmosdb_cassandra_table:
  holds: data
  acts: {default_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, analytical_storage_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: items are deleted that many seconds after their last change
  identity: [name]
  restore: "a request to Azure's support, at once"
  expires: [{after: [default_ttl, analytical_storage_ttl]}]
  routine: [autoscale_settings, throughput]
azurerm_cosmosdb_gremlin_database:
  holds: data
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  routine: [autoscale_settings, throughput]
azurerm_cosmosdb_gremlin_graph:
  holds: data
  acts: {default_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, analytical_storage_ttl: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: items are deleted that many seconds after their last change
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  expires: [{after: [default_ttl, analytical_storage_ttl]}]
  routine: [autoscale_settings, throughput]
azurerm_cosmosdb_table:
  holds: data
  identity: [name]
  restore: "a point in time, where backups were continuous; else a request to Azure's support, at once"
  routine: [autoscale_settings, throughput]
azurerm_cosmosdb_cassandra_cluster: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_cosmosdb_cassandra_datacenter: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_redis_cache:
  holds: data
  backups: {redis_configuration.rdb_backup_enabled: {safe: "true"}}
  standards: {redis_configuration.authentication_enabled: {safe: "true"}, non_ssl_port_enabled: {safe: "false"}, redis_configuration.maxmemory_policy: {safe: noeviction}}
  exposures: {public_network_access_enabled: {unsafe: "true"}}
  identity: [name]
  restore: an export that was made before
  routine: [
    capacity, family, minimum_tls_version, patch_schedule, redis_configuration.maxfragmentationmemory_reserved,
    redis_configuration.maxmemory_delta, redis_configuration.maxmemory_reserved, redis_configuration.notify_keyspace_events, redis_version,
    shard_count, sku_name]
  notes:
    - effect: clients without a private connection are locked out
      to: "false"
      changes: [public_network_access_enabled]
    - effect: clients that use an access key are locked out
      to: "false"
      changes: [access_keys_authentication_enabled]
    - effect: "the nodes restart or are exchanged, and clients lose their connections"
      changes: [capacity, redis_version, sku_name]
  hardening:
    access_keys_authentication_enabled: {safe: "false"}
azurerm_redis_firewall_rule: {holds: network, doors: [{sources: start_ip-end_ip}], identity: [name]}
# Linking empties the cache that becomes the copy.
azurerm_redis_linked_server:
  holds: actor
  acts: {linked_redis_cache_id: {unsafe: "*"}}
  effect: "the caches are linked, and those that become copies lose their data"
  beyond: "true"
  wipes:
    - {target: linked_redis_cache_id, when: {server_role: Secondary}, harm: replace its data with that of the primary cache}
    - {target: target_redis_cache_name, when: {server_role: Primary}, harm: replace its data with that of the primary cache}
azurerm_managed_redis_geo_replication:
  holds: actor
  acts: {linked_managed_redis_ids: {unsafe: "*"}}
  effect: "the caches are linked, and those that become copies lose their data"
  beyond: "true"
  wipes: [{target: linked_managed_redis_ids, harm: discard its data by linking it to a replication group}]
azurerm_redis_enterprise_cluster: {holds: data, identity: [name], restore: an export that was made before}
azurerm_redis_enterprise_database: {holds: data, identity: [cluster_id, name], restore: an export that was made before}
azurerm_synapse_workspace: {holds: data, exposures: {public_network_access_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_synapse_sql_pool: {holds: data, backups: {geo_backup_policy_enabled: {safe: "true"}}, identity: [name], routine: [sku_name]}
azurerm_synapse_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_kusto_cluster: {holds: data, standards: {purge_enabled: {safe: "false"}}, identity: [name], routine: [optimized_auto_scale, sku]}
azurerm_kusto_database: {holds: data, backups: {soft_delete_period: {safe: increasing, floor: 1, absent: forever}}, acts: {soft_delete_period: {unsafe: "P*"}}, effect: older data is deleted, identity: [name], expires: [{after: soft_delete_period}]}
azurerm_kusto_script: {holds: actor, acts: {script_content: {unsafe: "*"}, url: {unsafe: "*"}, force_an_update_when_value_changed: {unsafe: "*"}}, beyond: "true", identity: [name]}
azurerm_mssql_managed_database: {holds: data, backups: {short_term_retention_days: {safe: increasing, floor: 1}, long_term_retention_policy.weekly_retention: {safe: increasing, floor: 1}, long_term_retention_policy.monthly_retention: {safe: increasing, floor: 1}, long_term_retention_policy.yearly_retention: {safe: increasing, floor: 1}}, identity: [name], restore: "a point in time, while its instance is there"}
azurerm_cosmosdb_postgresql_cluster:
  holds: data
  identity: [name]
  routine: [
    administrator_login_password, citus_version, coordinator_storage_quota_in_mb, coordinator_vcore_count, maintenance_window, node_count,
    node_storage_quota_in_mb, node_vcores, sql_version]
azurerm_cosmosdb_postgresql_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
azurerm_mongo_cluster:
  holds: data
  exposures: {public_network_access: {unsafe: Enabled}}
  identity: [name]
  routine: [administrator_password, compute_tier, storage_size_in_gb, version]
azurerm_mongo_cluster_firewall_rule: {holds: network, doors: [{sources: start_ip_address-end_ip_address}], identity: [name]}
# With another policy, group or module the provider deletes its database and creates an empty one. The plan shows an update.
azurerm_managed_redis:
  holds: data
  contents:
    default_database.clustering_policy: {safe: exact, when: {default_database.clustering_policy: "?*"}}
    default_database.geo_replication_group_name: {safe: exact, when: {default_database.clustering_policy: "?*"}}
    default_database.module.name: {safe: exact, when: {default_database.clustering_policy: "?*"}}
    default_database.module.args: {safe: exact, when: {default_database.clustering_policy: "?*"}}
  exposures: {public_network_access: {unsafe: Enabled}}
  identity: [name]
  restore: an export that was made before
  routine: [default_database.module.version, sku_name]
azurerm_databricks_workspace: {holds: data, identity: [name]}
azurerm_machine_learning_workspace: {holds: data, identity: [name], restore: "soft delete within 14 days, unless it was deleted for good"}
azurerm_ai_foundry: {holds: data, identity: [name]}
azurerm_ai_foundry_project: {holds: data, identity: [name]}
azurerm_ai_services: {holds: data, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_cognitive_account_project: {holds: data, identity: [name]}
azurerm_cognitive_account: {holds: data, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_analysis_services_server: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_purview_account: {holds: data, identity: [name]}
azurerm_data_factory: {holds: data, identity: [name], restore: "its definitions in Git, where it was connected to a repository"}
azurerm_digital_twins_instance: {holds: data, identity: [name], restore: an export that was made before}
azurerm_confidential_ledger: {holds: data, identity: [name]}
azurerm_elastic_cloud_elasticsearch: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_fluid_relay_server: {holds: data, identity: [name]}
azurerm_video_indexer_account: {holds: data, identity: [name]}
azurerm_hdinsight_kafka_cluster: {holds: data, identity: [name]}
azurerm_hdinsight_hbase_cluster: {holds: data, identity: [name]}
azurerm_app_configuration: {holds: data, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_search_service: {holds: data, identity: [name], restore: "indexing its documents again, from where they came", routine: [partition_count, replica_count]}
azurerm_healthcare_fhir_service: {holds: data, identity: [name], restore: an export that was made before}
azurerm_healthcare_dicom_service: {holds: data, identity: [name], restore: an export that was made before}
azurerm_healthcare_service: {holds: data, identity: [name], restore: an export that was made before}
azurerm_healthcare_workspace: {holds: data, identity: [name], restore: an export that was made before}
azurerm_oracle_autonomous_database: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_oracle_autonomous_database_backup: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_oracle_autonomous_database_clone_from_backup: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_oracle_autonomous_database_clone_from_database: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_oracle_cloud_vm_cluster: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_oracle_exadata_infrastructure: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_oracle_exascale_database_storage_vault: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_workloads_sap_single_node_virtual_instance: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_workloads_sap_three_tier_virtual_instance: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_postgresql_flexible_server_active_directory_administrator: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_postgresql_active_directory_administrator: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_mysql_flexible_server_active_directory_administrator: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_mssql_managed_instance_active_directory_administrator: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_synapse_workspace_aad_admin: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_synapse_workspace_sql_aad_admin: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_mongo_cluster_user: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_managed_redis_access_policy_assignment: {holds: identity, privileges: {object_id: {unsafe: "*"}}}
azurerm_redis_cache_access_policy_assignment: {holds: identity, privileges: {access_policy_name: {unsafe: [Data Owner, Data Contributor]}}}
azurerm_synapse_role_assignment: {holds: identity, privileges: {role_name: {unsafe: ["*Admin*", "*Contributor", "*Credential*"]}}}
"azurerm_kusto_*_principal_assignment": {holds: identity, privileges: {role: {unsafe: ["*Admin", AllDatabasesViewer, UnrestrictedViewer]}}}
azurerm_cosmosdb_mongo_user_definition: {holds: identity, credential: "true"}
azurerm_cosmosdb_postgresql_role: {holds: identity, credential: "true"}

# objects, files and disks
azurerm_storage_account:
  holds: data
  backups: {blob_properties.versioning_enabled: {safe: "true"}, blob_properties.delete_retention_policy.days: {safe: increasing, floor: 1}, blob_properties.container_delete_retention_policy.days: {safe: increasing, floor: 1}, blob_properties.restore_policy.days: {safe: increasing, floor: 1}, share_properties.retention_policy.days: {safe: increasing, floor: 1}, account_replication_type: {safe: LRS < ZRS < GRS < RAGRS < GZRS < RAGZRS}, immutability_policy.period_since_creation_in_days: {safe: increasing, floor: 1}}
  protections: {immutability_policy.state: {safe: not Disabled}}
  exposures: {network_rules.default_action: {unsafe: Allow}}
  # The provider allows public containers by default; it is the container that is asked about when it becomes one.
  standards: {allow_nested_items_to_be_public: {safe: "false"}, cross_tenant_replication_enabled: {safe: "false"}, blob_properties.delete_retention_policy.permanent_delete_enabled: {safe: "false"}, https_traffic_only_enabled: {safe: "true"}, shared_access_key_enabled: {safe: "false"}, sftp_enabled: {safe: "false"}, local_user_enabled: {safe: "false"}, public_network_access_enabled: {safe: "false"}}
  # Of one that is there: a new one is empty, and its addresses are known only after apply even where none is written.
  doors: [{in: network_rules, sources: ip_rules, when: {^id: "*"}}]
  filled: [network_rules, network_rules.ip_rules]
  identity: [name]
  restore: "recovery of the account within 14 days, which Azure does not promise, and only while its name and resource group are as they were"
  routine: [
    access_tier, blob_properties.cors_rule, blob_properties.last_access_time_enabled, min_tls_version,
    network_rules.virtual_network_subnet_ids, static_website]
  disrupts:
    - effect: "clients from all other networks are locked out, perhaps even the run that would have to revert this"
      to: Deny
      changes: [network_rules.default_action]
    - effect: "clients without a private endpoint are locked out, perhaps even the run that would have to revert this"
      to: "false"
      changes: [public_network_access_enabled]
  notes:
    - effect: clients that use an access key or a signature made with one are locked out
      to: "false"
      changes: [shared_access_key_enabled]
  locks:
    - effect: "nobody can delete or change a blob before that period ends, and the period can never be shortened"
      when: {immutability_policy.state: Locked}
      changes: [immutability_policy.state, immutability_policy.period_since_creation_in_days]
  hardening:
    default_to_oauth_authentication: {safe: "true"}
azurerm_storage_account_network_rules:
  holds: network
  exposures: {default_action: {unsafe: Allow}}
  doors: [{sources: ip_rules}]
  disrupts:
    - effect: "clients from all other networks are locked out, perhaps even the run that would have to revert this"
      to: Deny
      target: storage_account_id
      changes: [default_action]
azurerm_storage_account_local_user: {holds: identity, credential: "true", privileges: {ssh_authorized_key.key: {unsafe: "?*"}, permission_scope.permissions.delete: {unsafe: "true"}}, identity: [storage_account_id, name]}
azurerm_storage_object_replication: {holds: nothing, protects: {holds: data, by: source_storage_account_id}, acts: {destination_storage_account_id: {unsafe: "*"}, rules.source_container_name: {unsafe: "*"}}, effect: "blobs are copied to the destination account, whose owners can read them"}
# "Mirror" deletes in the target what the source does not have.
azurerm_storage_mover_job_definition: {holds: actor, acts: {copy_mode: {unsafe: Mirror}}, effect: the job deletes everything in its target that the source lacks, identity: [name]}
# What was written under a scope cannot be read while it is gone.
azurerm_storage_encryption_scope: {holds: keys, identity: [storage_account_id, name]}
azurerm_storage_container:
  holds: data
  exposures: {container_access_type: {unsafe: [blob, container]}}
  identity: [name]
  restore: "soft delete of containers, where it was on"
  routine: [metadata]
azurerm_storage_blob:
  holds: data
  replace: new-version
  where: {type: {Page: data, Append: data}}
  identity: [name]
  restore: "an earlier version or soft delete, where they were on"
  routine: [cache_control, content_type, metadata]
azurerm_storage_data_lake_gen2_filesystem: {holds: data, identity: [storage_account_id, name], restore: "soft delete of containers, where it was on"}
azurerm_storage_data_lake_gen2_path: {holds: data, identity: [storage_account_id, filesystem_name, path], restore: "soft delete of its account, where that was on"}
azurerm_storage_share:
  holds: data
  identity: [name]
  restore: "soft delete of shares, where it was on, or a backup in a vault"
  routine: [access_tier, metadata, quota]
azurerm_storage_share_file: {holds: data, replace: new-version, identity: [storage_share_url, path, name], restore: a snapshot of its share}
azurerm_storage_table: {holds: data, identity: [name], restore: an export that was made before}
azurerm_storage_table_entity: {holds: data, identity: [storage_table_id, partition_key, row_key], restore: an export that was made before}
azurerm_storage_queue: {holds: data, identity: [name], restore: "nothing; only those who sent the messages can send them again"}
azurerm_storage_management_policy:
  holds: nothing
  acts:
    rule.actions.base_blob.delete_after_days_since_modification_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    # from there nothing is read before it was brought back, which takes hours
    rule.actions.base_blob.tier_to_archive_after_days_since_modification_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"], effect: "matching blobs are archived, and must be rehydrated before anyone can read them"}
    rule.actions.base_blob.tier_to_archive_after_days_since_creation_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"], effect: "matching blobs are archived, and must be rehydrated before anyone can read them"}
    rule.actions.base_blob.tier_to_archive_after_days_since_last_access_time_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"], effect: "matching blobs are archived, and must be rehydrated before anyone can read them"}
    rule.actions.base_blob.delete_after_days_since_creation_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.base_blob.delete_after_days_since_last_access_time_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
    rule.actions.snapshot.delete_after_days_since_creation_greater_than: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"], effect: snapshots or old versions are deleted at that age}
    rule.actions.version.delete_after_days_since_creation: {unsafe: ["0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"], effect: snapshots or old versions are deleted at that age}
  effect: "matching blobs are deleted at that age, including those that exist today"
  configures: storage_account_id
  expires:
    - in: rule
      when: {enabled: "true"}
      after: [actions.base_blob.delete_after_days_since_modification_greater_than, actions.base_blob.delete_after_days_since_creation_greater_than, actions.base_blob.delete_after_days_since_last_access_time_greater_than]
      versions: [actions.snapshot.delete_after_days_since_creation_greater_than, actions.version.delete_after_days_since_creation]
      prefix: filters.prefix_match
      only: [filters.blob_types, filters.match_blob_index_tag]
      zero: "true"
  routine: [
    rule.actions.base_blob.tier_to_cold_after_days_since_modification_greater_than,
    rule.actions.base_blob.tier_to_cool_after_days_since_creation_greater_than,
    rule.actions.base_blob.tier_to_cool_after_days_since_last_access_time_greater_than,
    rule.actions.base_blob.tier_to_cool_after_days_since_modification_greater_than, rule.name]
azurerm_managed_disk:
  holds: data
  standards: {network_access_policy: {safe: not AllowAll}, public_network_access_enabled: {safe: "false"}}
  identity: [name]
  restore: "a snapshot or a backup"
  disrupts:
    - effect: the provider shuts down any virtual machine that the disk is attached to
      changes: [storage_account_type]
  routine: [disk_iops_read_write, disk_mbps_read_write, disk_size_gb, on_demand_bursting_enabled, tier]
# Whoever has its address can download the disk.
azurerm_managed_disk_sas_token: {holds: identity, credential: "true"}
azurerm_virtual_machine_implicit_data_disk_from_source: {holds: data, identity: [name], restore: a backup or snapshot of its disks}
azurerm_stack_hci_virtual_hard_disk: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_netapp_volume: {holds: data, backups: {data_protection_backup_policy.policy_enabled: {safe: "true"}, data_protection_snapshot_policy.snapshot_policy_id: {safe: unchanged}}, identity: [name], restore: a backup that lies outside of it}
azurerm_netapp_pool: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_netapp_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_netapp_backup_vault: {holds: data, identity: [name], restore: copies of its backups in another vault}
azurerm_netapp_volume_group_oracle: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_netapp_volume_group_sap_hana: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_netapp_backup_policy: {holds: nothing, protects: {holds: data, by: account_name}, backups: {enabled: {safe: "true"}, daily_backups_to_keep: {safe: increasing, floor: 1}, weekly_backups_to_keep: {safe: increasing, floor: 1}, monthly_backups_to_keep: {safe: increasing, floor: 1}}}
azurerm_netapp_snapshot_policy: {holds: nothing, protects: {holds: data, by: account_name}, backups: {enabled: {safe: "true"}, hourly_schedule.snapshots_to_keep: {safe: increasing, floor: 1}, daily_schedule.snapshots_to_keep: {safe: increasing, floor: 1}, weekly_schedule.snapshots_to_keep: {safe: increasing, floor: 1}, monthly_schedule.snapshots_to_keep: {safe: increasing, floor: 1}}}
azurerm_elastic_san_volume: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_elastic_san: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_elastic_san_volume_group: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_managed_lustre_file_system: {holds: data, identity: [name], restore: a copy of its objects elsewhere}
azurerm_qumulo_file_system: {holds: data, identity: [name], restore: a copy of its objects elsewhere}
azurerm_shared_image_gallery: {holds: data, identity: [name], restore: "building it again, from what it was made of"}
azurerm_shared_image: {holds: data, identity: [name], restore: "building it again, from what it was made of"}
azurerm_image: {holds: data, identity: [name], restore: "building it again, from what it was made of"}
azurerm_shared_image_version: {holds: data, identity: [gallery_name, image_name, name], restore: "building it again, from what it was made of"}
azurerm_restore_point_collection: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_virtual_machine_restore_point: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_virtual_machine_restore_point_collection: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
azurerm_container_registry:
  holds: data
  standards: {admin_enabled: {safe: "false"}, public_network_access_enabled: {safe: "false"}}
  exposures: {anonymous_pull_enabled: {unsafe: "true"}}
  acts: {retention_policy_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: untagged images are deleted after that many days
  identity: [name]
  restore: "pushing its images again, where somebody still has them"
  routine: [sku]
  notes:
    - effect: clients without a private connection are locked out
      to: "false"
      changes: [public_network_access_enabled]
azurerm_recovery_services_vault:
  holds: data
  protections: {soft_delete_enabled: {safe: "true"}, immutability: {safe: not Disabled}}
  backups: {storage_mode_type: {safe: LocallyRedundant < ZoneRedundant < GeoRedundant}, cross_region_restore_enabled: {safe: "true"}}
  identity: [name]
  restore: "soft delete of its backups, where that was on"
  locks:
    - effect: "nobody can ever delete a backup early, or turn immutability off"
      to: Locked
      changes: [immutability]
azurerm_data_protection_backup_vault:
  holds: data
  protections: {soft_delete: {safe: not Off}, immutability: {safe: not Disabled}, retention_duration_in_days: {safe: increasing, floor: 14}}
  identity: [name]
  restore: "soft delete of its backups, where that was on"
  locks:
    - effect: "nobody can ever delete a backup early, or turn immutability off"
      to: Locked
      changes: [immutability]
  notes:
    - effect: soft delete can never be turned off again
      to: AlwaysOn
      changes: [soft_delete]
azurerm_data_protection_resource_guard: {holds: nothing, protects: {holds: data, by: name}, privileges: {vault_critical_operation_exclusion_list: {unsafe: "?*"}}}
azurerm_recovery_services_vault_resource_guard_association: {holds: nothing, protects: {holds: data, by: vault_id}}
# Months and years cannot be compared, so any other duration is asked about.
azurerm_data_protection_backup_policy_blob_storage: {holds: nothing, protects: {holds: data, by: name}, backups: {operational_default_retention_duration: {safe: increasing, floor: 1}, vault_default_retention_duration: {safe: increasing, floor: 1}, retention_rule: {safe: unchanged}}}
azurerm_data_protection_backup_policy_data_lake_storage: {holds: nothing, protects: {holds: data, by: name}, backups: {default_retention_duration: {safe: increasing, floor: 1}, retention_rule: {safe: unchanged}}}
azurerm_data_protection_backup_policy_disk: {holds: nothing, protects: {holds: data, by: name}, backups: {default_retention_duration: {safe: increasing, floor: 1}, retention_rule: {safe: unchanged}}}
azurerm_data_protection_backup_policy_kubernetes_cluster: {holds: nothing, protects: {holds: data, by: name}, backups: {default_retention_rule: {safe: unchanged}, retention_rule: {safe: unchanged}}}
azurerm_data_protection_backup_policy_mysql_flexible_server: {holds: nothing, protects: {holds: data, by: name}, backups: {default_retention_rule: {safe: unchanged}, retention_rule: {safe: unchanged}}}
azurerm_data_protection_backup_policy_postgresql: {holds: nothing, protects: {holds: data, by: name}, backups: {default_retention_duration: {safe: increasing, floor: 1}, retention_rule: {safe: unchanged}}}
azurerm_data_protection_backup_policy_postgresql_flexible_server: {holds: nothing, protects: {holds: data, by: name}, backups: {default_retention_rule: {safe: unchanged}, retention_rule: {safe: unchanged}}}
azurerm_site_recovery_replicated_vm: {holds: nothing, protects: {holds: data, by: source_vm_id}}
azurerm_site_recovery_vmware_replicated_vm: {holds: nothing, protects: {holds: data, by: source_vm_name}}
azurerm_backup_policy_vm: {holds: nothing, protects: {holds: data, by: recovery_vault_name}, backups: {backup.frequency: {safe: not Weekly}, retention_daily.count: {safe: increasing, floor: 1}, retention_weekly.count: {safe: increasing, floor: 1}, retention_monthly.count: {safe: increasing, floor: 1}, retention_yearly.count: {safe: increasing, floor: 1}}}
# What is protected takes its backups along when it goes; those of a machine stay only where the provider's `features` say so.
azurerm_backup_protected_vm: {holds: data, protects: {holds: data, by: source_vm_id}, backups: {protection_state: {safe: Protected}, exclude_disk_luns: {safe: "not ?*"}, include_disk_luns: {safe: "not ?*"}, backup_policy_id: {safe: unchanged}}, restore: "soft delete of its vault, where it was on", acts: {exclude_disk_luns: {unsafe: "*"}}, effect: those disks are no longer backed up}
azurerm_backup_policy_file_share: {holds: nothing, protects: {holds: data, by: recovery_vault_name}, backups: {backup.frequency: {safe: not Weekly}, retention_daily.count: {safe: increasing, floor: 1}, retention_weekly.count: {safe: increasing, floor: 1}, retention_monthly.count: {safe: increasing, floor: 1}, retention_yearly.count: {safe: increasing, floor: 1}}}
azurerm_backup_policy_vm_workload: {holds: nothing, protects: {holds: data, by: recovery_vault_name}, backups: {protection_policy.retention_daily.count: {safe: increasing, floor: 1}, protection_policy.retention_weekly.count: {safe: increasing, floor: 1}, protection_policy.retention_monthly.count: {safe: increasing, floor: 1}, protection_policy.retention_yearly.count: {safe: increasing, floor: 1}, protection_policy.simple_retention.count: {safe: increasing, floor: 1}}}
azurerm_backup_protected_file_share: {holds: data, protects: {holds: data, by: source_file_share_name}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_disk: {holds: data, protects: {holds: data, by: disk_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_blob_storage: {holds: data, protects: {holds: data, by: storage_account_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_postgresql_flexible_server: {holds: data, protects: {holds: data, by: server_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_postgresql: {holds: data, protects: {holds: data, by: database_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_mysql_flexible_server: {holds: data, protects: {holds: data, by: server_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_kubernetes_cluster: {holds: data, protects: {holds: data, by: kubernetes_cluster_id}, backups: {backup_policy_id: {safe: unchanged}}}
azurerm_data_protection_backup_instance_data_lake_storage: {holds: data, protects: {holds: data, by: storage_account_id}, backups: {backup_policy_data_lake_storage_id: {safe: unchanged}, storage_container_names: {safe: unchanged}}}
azurerm_storage_container_immutability_policy:
  holds: nothing
  protects: {holds: data, by: storage_container_resource_manager_id}
  protections: {immutability_period_in_days: {safe: increasing, floor: 1}}
  locks:
    - effect: "nobody can delete or change a blob before that period ends, and the period can never be shortened"
      when: {locked: "true"}
      target: storage_container_resource_manager_id
      changes: [locked, immutability_period_in_days]

# keys, secrets and identity
azurerm_key_vault:
  holds: keys
  protections: {purge_protection_enabled: {safe: "true"}, soft_delete_retention_days: {safe: increasing, floor: 7}}
  exposures: {network_acls.default_action: {unsafe: Allow}}
  privileges: {access_policy.secret_permissions: {unsafe: [Get, Backup, Set, Delete, Purge]}, access_policy.key_permissions: {unsafe: [Decrypt, UnwrapKey, Delete, Purge]}, access_policy.certificate_permissions: {unsafe: [Delete, Purge]}}
  holders: [access_policy.object_id]
  standards: {public_network_access_enabled: {safe: "false"}, enabled_for_template_deployment: {safe: "false"}, enabled_for_deployment: {safe: "false"}}
  doors: [{in: network_acls, sources: ip_rules}]
  filled: [network_acls, access_policy]
  identity: [name]
  restore: "soft delete, unless it is purged, as the provider does by default"
  routine: [contact, sku_name]
  disrupts:
    - effect: "clients from all other networks are locked out, perhaps even the run that would have to revert this"
      to: Deny
      changes: [network_acls.default_action]
    - effect: "clients without a private endpoint are locked out, perhaps even the run that would have to revert this"
      to: "false"
      changes: [public_network_access_enabled]
    - effect: "the vault switches between access policies and roles, and everyone who has only the old kind is locked out"
      from: ["true", "false"]
      to: ["true", "false"]
      changes: [rbac_authorization_enabled, enable_rbac_authorization]
  notes:
    - effect: purge protection can never be turned off again
      to: "true"
      changes: [purge_protection_enabled]
azurerm_key_vault_key:
  holds: keys
  protections: {key_opts: {safe: unchanged}}
  acts: {expiration_date: {unsafe: "*"}, not_before_date: {unsafe: "*"}}
  effect: "the key cannot encrypt or sign outside those dates, and services that use it can fail"
  identity: [name]
  restore: "soft delete, unless it is purged, as the provider does by default"
  routine: [rotation_policy]
azurerm_key_vault_secret:
  holds: secrets
  identity: [name]
  restore: "soft delete, unless it is purged, as the provider does by default"
  routine: [content_type, value, value_wo_version]
azurerm_key_vault_certificate: {holds: keys, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_key_vault_managed_hardware_security_module: {holds: keys, protections: {purge_protection_enabled: {safe: "true"}}, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_key_vault_managed_hardware_security_module_key: {holds: keys, protections: {key_opts: {safe: unchanged}}, acts: {expiration_date: {unsafe: "*"}, not_before_date: {unsafe: "*"}}, effect: "the key cannot encrypt or sign outside those dates, and services that use it can fail", identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_dedicated_hardware_security_module: {holds: keys, identity: [name]}
azurerm_disk_encryption_set: {holds: nothing, protects: {holds: data, by: key_vault_key_id}, protections: {key_vault_key_id: {safe: unchanged}}}
azurerm_app_service_certificate: {holds: keys, identity: [name], restore: "the key, where somebody still has it"}
azurerm_app_service_certificate_order: {holds: keys, identity: [name]}
# A permission is for everything in the vault.
azurerm_key_vault_access_policy: {holds: identity, privileges: {secret_permissions: {unsafe: [Get, Backup, Set, Delete, Purge]}, key_permissions: {unsafe: [Decrypt, UnwrapKey, Delete, Purge]}, certificate_permissions: {unsafe: [Delete, Purge]}}}
azurerm_user_assigned_identity: {holds: identity, identity: [name]}
azurerm_federated_identity_credential: {holds: identity, standards: {subject: {safe: unchanged}, issuer: {safe: unchanged}}, credential: "true", identity: [name]}
azurerm_role_assignment:
  holds: identity
  privileges:
    role_definition_name: {unsafe: [Owner, Contributor, "*Admin*", "Storage Blob Data *", "Storage Account *", Reader and Data Access, "Key Vault Secrets *", Key Vault Crypto Officer, Key Vault Crypto User, "Key Vault Certificate*", Key Vault Contributor, Automation Contributor, Virtual Machine Contributor, DocumentDB Account Contributor, Managed Identity Contributor, Managed Identity Operator, "SQL * Contributor", "Azure Kubernetes Service *Cluster*", Azure Kubernetes Service Contributor Role, "Storage File Data *", "Storage Table Data *", "* Data Owner", Backup Contributor, Cosmos DB Operator, Redis Cache Contributor, SQL Security Manager, Log Analytics Contributor, Data Purger, Resource Policy Contributor]}
    # the same roles by id: Owner, Contributor, User Access Administrator, Role Based Access Control Administrator; Storage Blob Data
    # Owner, Contributor and Reader; Key Vault Secrets User and Officer, Contributor and Administrator; Automation Contributor;
    # Storage Account Contributor and Key Operator, Reader and Data Access, Storage File Data Privileged and Table Data Contributor;
    # Backup Contributor; Kubernetes Service Cluster Admin, Contributor and RBAC Cluster Admin; Cosmos DB Operator, DocumentDB Account
    # Contributor; SQL DB, Server and Managed Instance Contributor, SQL Security Manager; Virtual Machine, Redis Cache and Log Analytics
    # Contributor; Data Purger; Service Bus and Event Hubs Data Owner
    role_definition_id: {unsafe: ["*8e3af657-a8ff-443c-a75c-2fe8c4bcb635", "*b24988ac-6180-42a0-ab88-20f7382dd24c", "*18d7d88d-d35e-4fb5-a5c3-7773c20a72d9", "*f58310d9-a9f6-439a-9e8d-f62e7b41a168", "*b7e6dc6d-f1e8-4753-8033-0f276bb0955b", "*ba92f5b4-2d11-453d-a403-e96b0029c9fe", "*2a2b9908-6ea1-4ae2-8e65-a410df84e7d1", "*4633458b-17de-408a-b874-0445c86b69e6", "*b86a8fe4-44ce-4948-aee5-eccb2c155cd7", "*f25e0fa2-a7c8-4377-a976-54943a77a395", "*00482a5a-887f-4fb3-b363-3b7fe8e74483", "*f353d9bd-d4a6-484e-a77a-8050b599b867", "*17d1049b-9a84-46fb-8f53-869881c3d3ab", "*81a9662b-bebf-436f-a333-f67b29880f12", "*c12c1c16-33a1-487b-954d-41c89c60f349", "*69566ab7-960f-475b-8e7c-b3118f30c6bd", "*0a9a7e1f-b9d0-4cc4-a60d-0319b160aaa3", "*5e467623-bb1f-42f4-a55d-6e525e11384b", "*0ab0b1a8-8aac-4efd-b8c2-3ee1fb270be8", "*ed7f3fbd-7b88-4dd4-9017-9adb7ce333f8", "*b1ff04bb-8a4e-4dc4-8eb5-8693973ce19b", "*230815da-be43-4aae-9cb4-875f7bd000aa", "*5bd9cd88-fe45-4216-938b-f97437e15450", "*9b7fa17d-e63e-47b0-bb0a-15c516ac86ec", "*6d8ee4ec-f05a-4a1d-8b00-a9b17e38b437", "*4939a1f6-9ae0-4e48-a1e0-f2cbe897382d", "*056cd41c-7e88-42e1-933e-88ba6a50c9c3", "*9980e02c-c2be-4d73-94e8-173b1dc7cf3c", "*e0f68234-74aa-48ed-b826-c38b57376e17", "*92aaf0da-9dab-42b6-94a3-d43ce8d16293", "*150f5e0c-0603-4f03-8c7f-cf70034c4e90", "*090c5cfd-751d-490a-894a-3ce6f1109419", "*f526a384-b230-433a-b45c-95f59c4a2dec"]}
# For a while, or for whoever asks for it then; and roles that only a database or a vault of its own knows.
"azurerm_*_role_assignment": {holds: identity, privileges: {role_definition_id: {unsafe: "*"}}}
azurerm_role_definition: {holds: identity, privileges: {permissions.actions: {unsafe: ["\\*", "*/\\*", "Microsoft.Authorization/*", "*/runCommand/action", "*/listKeys/action", "*/vaults/write", "\\*/write", "\\*/delete", "\\*/action", "*/resourceGroups/delete", "*/disks/delete", "Microsoft.Sql/*/delete", "Microsoft.DBfor*/delete", "Microsoft.DocumentDB/*/delete", "Microsoft.Storage/*/delete", "Microsoft.KeyVault/*/delete", "Microsoft.RecoveryServices/*/delete", "Microsoft.DataProtection/*/delete"]}, permissions.data_actions: {unsafe: ["\\*", "*/\\*"]}}, identity: [name]}
# People of another tenant get the roles that the definition names.
azurerm_lighthouse_definition: {holds: identity, privileges: {authorization.principal_id: {unsafe: "?*"}, authorization.role_definition_id: {unsafe: "?*"}, eligible_authorization.principal_id: {unsafe: "?*"}}, identity: [name]}
azurerm_lighthouse_assignment: {holds: identity, privileges: {lighthouse_definition_id: {unsafe: "*"}}}
azurerm_kubernetes_cluster_trusted_access_role_binding: {holds: identity, privileges: {roles: {unsafe: "*"}}, identity: [name]}
# Each of these has keys of its own.
"azurerm_*_authorization_rule": {holds: identity, privileges: {manage: {unsafe: "true"}}, credential: "true", identity: [name]}
"azurerm_iothub_*shared_access_policy": {holds: identity, credential: "true", identity: [name]}
azurerm_container_registry_token_password: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
azurerm_application_insights_api_key: {holds: identity, credential: "true", identity: [name]}
azurerm_nginx_api_key: {holds: identity, credential: "true", identity: [name]}
azurerm_automation_webhook: {holds: identity, credential: "true", identity: [name]}
# A guard rail of a subscription or a group of them.
azurerm_subscription_policy_assignment: {holds: nothing, protects: {holds: identity, by: subscription_id}, protections: {enforce: {safe: "true"}}, privileges: {not_scopes: {unsafe: "?*"}}}
azurerm_resource_group_policy_assignment: {holds: nothing, protects: {holds: identity, by: resource_group_id}, protections: {enforce: {safe: "true"}}, privileges: {not_scopes: {unsafe: "?*"}}}
azurerm_management_group_policy_assignment: {holds: nothing, protects: {holds: identity, by: management_group_id}, protections: {enforce: {safe: "true"}}, privileges: {not_scopes: {unsafe: "?*"}}}
azurerm_resource_policy_assignment: {holds: nothing, protects: {holds: identity, by: resource_id}, protections: {enforce: {safe: "true"}}, privileges: {not_scopes: {unsafe: "?*"}}}
azurerm_resource_group_policy_exemption: {holds: identity, privileges: {exemption_category: {unsafe: "*"}}, identity: [name]}
azurerm_subscription_policy_exemption: {holds: identity, privileges: {exemption_category: {unsafe: "*"}}, identity: [name]}
azurerm_management_group_policy_exemption: {holds: identity, privileges: {exemption_category: {unsafe: "*"}}, identity: [name]}
azurerm_resource_policy_exemption: {holds: identity, privileges: {exemption_category: {unsafe: "*"}}, identity: [name]}
# A subscription has the roles and guard rails of the group that it is in.
azurerm_management_group_subscription_association: {holds: identity, privileges: {management_group_id: {unsafe: "*"}}}
azurerm_security_center_subscription_pricing: {holds: nothing, protections: {tier: {safe: not Free}}}
azuread_application: {holds: identity, standards: {sign_in_audience: {safe: AzureADMyOrg}}, privileges: {owners: {unsafe: "?*"}, password.display_name: {unsafe: "?*"}}, filled: [password], identity: [display_name]}
azuread_application_registration: {holds: identity, standards: {sign_in_audience: {safe: AzureADMyOrg}}, identity: [display_name]}
# An owner can give it a credential, and then act as it.
azuread_application_owner: {holds: identity, privileges: {owner_object_id: {unsafe: "*"}}}
azuread_application_certificate: {holds: keys, replace: new-version, credential: "true", restore: "the key, where somebody still has it"}
# Whoever the other provider calls by this subject can act as the application.
azuread_application_federated_identity_credential: {holds: identity, standards: {subject: {safe: unchanged}, issuer: {safe: unchanged}}, credential: "true"}
azuread_application_flexible_federated_identity_credential: {holds: identity, standards: {claims_matching_expression: {safe: unchanged}, issuer: {safe: unchanged}}, credential: "true"}
azuread_app_role_assignment: {holds: identity, privileges: {app_role_id: {unsafe: "*"}}}
azuread_conditional_access_policy: {holds: nothing, protects: {holds: identity, by: display_name}, protections: {state: {safe: enabled}}, privileges: {conditions.users.excluded_users: {unsafe: "?*"}, conditions.users.excluded_groups: {unsafe: "?*"}}}
azuread_application_password: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
azuread_service_principal: {holds: identity, privileges: {owners: {unsafe: "?*"}}}
azuread_service_principal_password: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
azuread_service_principal_certificate: {holds: keys, replace: new-version, credential: "true", restore: "the key, where somebody still has it"}
azuread_service_principal_token_signing_certificate: {holds: keys, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
azuread_service_principal_delegated_permission_grant: {holds: identity, privileges: {claim_values: {unsafe: ["*.All", "*Write*", user_impersonation]}}}
azuread_group: {holds: identity, privileges: {members: {unsafe: "?*"}, owners: {unsafe: "?*"}, dynamic_membership.rule: {unsafe: "?*"}}, filled: [members, owners], identity: [display_name]}
azuread_group_without_members: {holds: identity, privileges: {owners: {unsafe: "?*"}, dynamic_membership.rule: {unsafe: "?*"}}, filled: [owners], identity: [display_name]}
azuread_group_member: {holds: identity, privileges: {member_object_id: {unsafe: "*"}}}
azuread_directory_role_assignment: {holds: identity, privileges: {role_id: {unsafe: "*"}}}
azuread_directory_role_member: {holds: identity, privileges: {member_object_id: {unsafe: "*"}}}
azuread_directory_role_eligibility_schedule_request: {holds: identity, privileges: {role_definition_id: {unsafe: "*"}}}
azuread_administrative_unit_role_member: {holds: identity, privileges: {member_object_id: {unsafe: "*"}}}
"azuread_privileged_access_group_*_schedule": {holds: identity, privileges: {principal_id: {unsafe: "*"}}}
azuread_user: {holds: identity, identity: [user_principal_name]}
azuread_invitation: {holds: identity, privileges: {user_email_address: {unsafe: "*"}}}
azuread_custom_directory_role: {holds: identity, privileges: {permissions.allowed_resource_actions: {unsafe: ["*/allTasks", "*/credentials/update", "*/owners/update", "*/members/update", "*/allProperties/update"]}}, identity: [display_name]}
azuread_access_package_resource_package_association: {holds: identity, privileges: {catalog_resource_association_id: {unsafe: "*"}}}

# clusters and compute
azurerm_kubernetes_cluster:
  holds: data
  # Without ranges the whole world may speak to its API.
  doors:
    - sources: api_server_access_profile.authorized_ip_ranges
      when: {private_cluster_enabled: ["false", absent]}
      unless: api_server_access_profile.authorized_ip_ranges
      endpoint: the cluster's public API endpoint
  standards: {local_account_disabled: {safe: "true"}, run_command_enabled: {safe: "false"}}
  privileges: {azure_active_directory_role_based_access_control.admin_group_object_ids: {unsafe: "?*"}}
  identity: [name]
  restore: nothing; a cluster takes what runs in it along
  disrupts:
    - effect: the provider deletes the node pool and creates it again, without draining its pods
      changes: [
        default_node_pool.fips_enabled, default_node_pool.host_encryption_enabled, default_node_pool.kubelet_config,
        default_node_pool.kubelet_disk_type, default_node_pool.linux_os_config, default_node_pool.max_pods, default_node_pool.name,
        default_node_pool.node_public_ip_enabled, default_node_pool.only_critical_addons_enabled, default_node_pool.os_disk_size_gb,
        default_node_pool.os_disk_type, default_node_pool.pod_subnet_id, default_node_pool.snapshot_id, default_node_pool.ultra_ssd_enabled,
        default_node_pool.vm_size, default_node_pool.vnet_subnet_id, default_node_pool.zones]
  routine: [
    auto_scaler_profile, automatic_upgrade_channel, cost_analysis_enabled, default_node_pool.auto_scaling_enabled,
    default_node_pool.max_count, default_node_pool.min_count, default_node_pool.node_count, default_node_pool.node_labels,
    default_node_pool.orchestrator_version, default_node_pool.tags, default_node_pool.temporary_name_for_rotation,
    default_node_pool.upgrade_settings, kubernetes_version, maintenance_window, maintenance_window_auto_upgrade, maintenance_window_node_os,
    monitor_metrics, node_os_upgrade_channel, oms_agent, sku_tier]
azurerm_kubernetes_cluster_node_pool:
  holds: compute
  identity: [name]
  disrupts:
    - effect: the provider deletes the node pool and creates it again, without draining its pods
      changes: [
        fips_enabled, host_encryption_enabled, kubelet_config, kubelet_disk_type, linux_os_config, max_pods, node_public_ip_enabled,
        os_disk_size_gb, os_disk_type, pod_subnet_id, snapshot_id, ultra_ssd_enabled, vm_size, vnet_subnet_id, zones]
azurerm_redhat_openshift_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
azurerm_arc_kubernetes_provisioned_cluster: {holds: data, identity: [name]}
azurerm_service_fabric_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
azurerm_service_fabric_managed_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
azurerm_vmware_private_cloud: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_vmware_cluster: {holds: data, identity: [name], restore: a backup that lies outside of it}
azurerm_kubernetes_flux_configuration: {holds: actor, acts: {git_repository.url: {unsafe: "*"}, bucket.url: {unsafe: "*"}, blob_storage.container_id: {unsafe: "*"}, kustomizations.garbage_collection_enabled: {unsafe: "true"}}, beyond: "true", identity: [name]}
# As on AWS: machines are replaced with their system disk, and disks for data are things of their own or said to go along.
azurerm_linux_virtual_machine:
  holds: compute
  privileges: {disable_password_authentication: {unsafe: "false"}}
  identity: [name]
  restore: a backup or snapshot of its disks
  notes:
    - effect: the server restarts during the apply
      changes: [size]
    - effect: "the server restarts: the provider stops it during the apply, and starts it again"
      changes: [network_interface_ids, os_disk.disk_size_gb]
azurerm_windows_virtual_machine:
  holds: compute
  identity: [name]
  restore: a backup or snapshot of its disks
  notes:
    - effect: the server restarts during the apply
      changes: [size]
    - effect: "the server restarts: the provider stops it during the apply, and starts it again"
      changes: [network_interface_ids, os_disk.disk_size_gb]
azurerm_virtual_machine:
  holds: compute
  where: {delete_data_disks_on_termination: {"true": data}}
  protections: {delete_os_disk_on_termination: {safe: "false"}, delete_data_disks_on_termination: {safe: "false"}}
  identity: [name]
  notes:
    - effect: the server restarts during the apply
      changes: [vm_size]
azurerm_linux_virtual_machine_scale_set: {holds: compute, exposures: {network_interface.ip_configuration.public_ip_address.name: {unsafe: "?*"}}, identity: [name]}
azurerm_windows_virtual_machine_scale_set: {holds: compute, exposures: {network_interface.ip_configuration.public_ip_address.name: {unsafe: "?*"}}, identity: [name]}
azurerm_linux_web_app: {holds: compute, backups: {backup.schedule.retention_period_days: {safe: increasing, floor: 1}}, standards: {auth_settings_v2.auth_enabled: {safe: "true"}, auth_settings_v2.require_authentication: {safe: "true"}, enabled: {safe: "true"}, https_only: {safe: "true"}, site_config.ip_restriction_default_action: {safe: Deny}}, identity: [name]}
azurerm_windows_web_app: {holds: compute, backups: {backup.schedule.retention_period_days: {safe: increasing, floor: 1}}, standards: {auth_settings_v2.auth_enabled: {safe: "true"}, auth_settings_v2.require_authentication: {safe: "true"}, enabled: {safe: "true"}, https_only: {safe: "true"}, site_config.ip_restriction_default_action: {safe: Deny}}, identity: [name]}
azurerm_linux_function_app: {holds: compute, identity: [name]}
azurerm_service_plan: {holds: compute, identity: [name]}
azurerm_container_app: {holds: compute, exposures: {ingress.external_enabled: {unsafe: "true"}}, identity: [name]}
azurerm_container_group: {holds: compute, exposures: {ip_address_type: {unsafe: Public}}, identity: [name]}
azurerm_dev_test_global_vm_shutdown_schedule: {holds: actor, acts: {enabled: {unsafe: "true"}}, effect: the virtual machine is shut down every day}
azurerm_virtual_machine_run_command: {holds: actor, acts: {source.script: {unsafe: "*"}, source.script_uri: {unsafe: "*"}, source.command_id: {unsafe: "*"}}, beyond: "true", identity: [name]}
azurerm_virtual_machine_extension: {holds: actor, privileges: {type: {unsafe: "VMAccess*"}}, acts: {settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}, protected_settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}}, beyond: "true", identity: [virtual_machine_id, name]}
azurerm_virtual_machine_scale_set_extension: {holds: actor, privileges: {type: {unsafe: "VMAccess*"}}, acts: {settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}, protected_settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}}, beyond: "true", identity: [virtual_machine_scale_set_id, name]}
azurerm_arc_machine_extension: {holds: actor, privileges: {type: {unsafe: "VMAccess*"}}, acts: {settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}, protected_settings: {unsafe: ["*command*", "*script*", "*fileUris*"]}}, beyond: "true", identity: [arc_machine_id, name]}
azurerm_container_registry_task_schedule_run_now: {holds: actor, acts: {container_registry_task_id: {unsafe: "*"}}, beyond: "true"}
azurerm_chaos_studio_experiment: {holds: actor, acts: {steps.branch.actions.urn: {unsafe: "*"}}, effect: each run of the experiment injects that fault into its targets, identity: [name]}
azurerm_automation_schedule: {holds: actor, acts: {frequency: {unsafe: "*"}}, effect: "runbooks run on this schedule, with the permissions of the automation account", identity: [name]}
azurerm_automation_job_schedule: {holds: actor, acts: {runbook_name: {unsafe: "*"}, schedule_name: {unsafe: "*"}}, effect: "runbooks run on this schedule, with the permissions of the automation account"}
azurerm_automation_runbook: {holds: actor, acts: {content: {unsafe: "*"}, publish_content_link.uri: {unsafe: "*"}, job_schedule.schedule_name: {unsafe: "*"}}, effect: this code runs with the permissions of the automation account whenever the runbook starts, filled: [content, job_schedule], identity: [name]}
azurerm_logic_app_trigger_recurrence: {holds: actor, acts: {frequency: {unsafe: "*"}}, effect: the workflow runs on that schedule, identity: [name]}
azurerm_data_factory_trigger_schedule: {holds: actor, acts: {frequency: {unsafe: "*"}}, effect: the pipeline runs on that schedule, identity: [name]}
azurerm_data_factory_trigger_tumbling_window: {holds: actor, acts: {frequency: {unsafe: "*"}}, effect: the pipeline runs on that schedule, identity: [name]}
azurerm_logic_app_workflow: {holds: actor, identity: [name]}
azurerm_servicebus_namespace:
  holds: data
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [capacity, minimum_tls_version]
  notes:
    - effect: clients that use an access key or a signature made with one are locked out
      to: "false"
      changes: [local_auth_enabled]
  hardening:
    local_auth_enabled: {safe: "false"}
azurerm_servicebus_queue:
  holds: data
  standards: {auto_delete_on_idle: {safe: increasing, floor: 1, absent: forever}, default_message_ttl: {safe: increasing, floor: 1, absent: forever}}
  acts: {forward_to: {unsafe: "?*"}}
  effect: "messages are forwarded there, and receivers no longer get them here"
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [lock_duration, max_delivery_count, max_message_size_in_kilobytes, max_size_in_megabytes]
azurerm_windows_function_app: {holds: compute, identity: [name]}
azurerm_monitor_scheduled_query_rules_alert_v2: {holds: actor, protections: {enabled: {safe: "true"}}, identity: [name]}
azurerm_monitor_activity_log_alert: {holds: actor, protections: {enabled: {safe: "true"}}, identity: [name]}
azurerm_servicebus_topic:
  holds: data
  standards: {auto_delete_on_idle: {safe: increasing, floor: 1, absent: forever}, default_message_ttl: {safe: increasing, floor: 1, absent: forever}}
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [max_message_size_in_kilobytes, max_size_in_megabytes]
azurerm_servicebus_subscription:
  holds: data
  standards: {auto_delete_on_idle: {safe: increasing, floor: 1, absent: forever}, default_message_ttl: {safe: increasing, floor: 1, absent: forever}}
  acts: {forward_to: {unsafe: "?*"}}
  effect: "messages are forwarded there, and receivers no longer get them here"
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [lock_duration, max_delivery_count]
azurerm_iothub: {holds: data, identity: [name], restore: an export that was made before}
azurerm_iothub_dps: {holds: data, identity: [name]}
azurerm_iotcentral_application: {holds: data, identity: [name]}
azurerm_notification_hub: {holds: data, identity: [name]}
azurerm_notification_hub_namespace: {holds: data, identity: [name]}
azurerm_eventgrid_namespace: {holds: data, identity: [name], restore: "nothing; only those who sent the messages can send them again"}
azurerm_eventgrid_namespace_topic: {holds: data, identity: [name], restore: "nothing; only those who sent the messages can send them again"}
# Its telephone numbers go with it.
azurerm_communication_service: {holds: data, identity: [name]}
azurerm_api_management: {holds: data, identity: [name], restore: "soft delete, unless it is purged, as the provider does by default"}
azurerm_eventhub_namespace:
  holds: data
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [auto_inflate_enabled, capacity, maximum_throughput_units, minimum_tls_version]
  notes:
    - effect: clients that use an access key or a signature made with one are locked out
      to: "false"
      changes: [local_authentication_enabled]
  hardening:
    local_authentication_enabled: {safe: "false"}
azurerm_eventhub:
  holds: data
  backups: {message_retention: {safe: increasing, floor: 1}, retention_description.retention_time_in_hours: {safe: increasing, floor: 1}}
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [partition_count]
azurerm_log_analytics_workspace:
  holds: data
  protections: {immediate_data_purge_on_30_days_enabled: {safe: "false"}}
  backups: {retention_in_days: {safe: increasing, floor: 30}}
  identity: [name]
  restore: "soft delete within 14 days, unless it was deleted for good"
  routine: [reservation_capacity_in_gb_per_day]
# The table is there already, with what it holds; this only says for how long.
azurerm_log_analytics_workspace_table: {holds: nothing, protects: {holds: data, by: workspace_id}, backups: {retention_in_days: {safe: increasing, floor: 1}, total_retention_in_days: {safe: increasing, floor: 1}}, acts: {retention_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, total_retention_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: older logs are deleted, identity: [workspace_id, name]}
azurerm_log_analytics_workspace_table_custom_log: {holds: data, backups: {retention_in_days: {safe: increasing, floor: 1}, total_retention_in_days: {safe: increasing, floor: 1}}, identity: [workspace_id, name]}
azurerm_application_insights: {holds: data, backups: {retention_in_days: {safe: increasing, floor: 30}}, identity: [name]}
azurerm_log_analytics_cluster: {holds: data, identity: [name]}
azurerm_monitor_workspace: {holds: data, identity: [name], restore: "nothing; what it measured is not measured again"}
azurerm_dashboard_grafana: {holds: data, identity: [name], restore: an export that was made before}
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
  # The first rule that fits decides, so another order is another firewall.
  standards: {security_rule: {safe: unchanged, of: {access: Deny}}, security_rule.priority: {safe: unchanged}}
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
  standards:
    priority: {safe: unchanged}
    access: {safe: Deny}
    direction: {safe: unchanged, when: {access: Deny}}
    protocol: {safe: unchanged, when: {access: Deny}}
    source_application_security_group_ids: {safe: unchanged, when: {access: Deny}}
    destination_application_security_group_ids: {safe: unchanged, when: {access: Deny}}
    source_address_prefix: {safe: unchanged, when: {access: Deny}}
    source_address_prefixes: {safe: unchanged, when: {access: Deny}}
    source_port_range: {safe: unchanged, when: {access: Deny}}
    source_port_ranges: {safe: unchanged, when: {access: Deny}}
    destination_address_prefix: {safe: unchanged, when: {access: Deny}}
    destination_address_prefixes: {safe: unchanged, when: {access: Deny}}
    destination_port_range: {safe: unchanged, when: {access: Deny}}
    destination_port_ranges: {safe: unchanged, when: {access: Deny}}
  identity: [name]
azurerm_subnet_network_security_group_association:
  holds: nothing
  protects: {holds: network, by: subnet_id}
  notes:
    - effect: "the subnet's traffic is filtered by that group, and whatever the group does not allow is blocked"
      target: subnet_id
      changes: [network_security_group_id]
azurerm_network_interface_security_group_association:
  holds: nothing
  protects: {holds: network, by: network_interface_id}
  notes:
    - effect: "the interface's traffic is filtered by that group, and whatever the group does not allow is blocked"
      target: network_interface_id
      changes: [network_security_group_id]
# "AlwaysAllow" lets in past every security group.
azurerm_network_manager_admin_rule: {holds: network, doors: [{sources: source.address_prefix, ports: destination_port_ranges, when: {direction: Inbound, action: AlwaysAllow}, unless: source.address_prefix}], identity: [name]}
azurerm_network_security_perimeter_access_rule: {holds: network, doors: [{sources: [address_prefixes, service_tags], when: {direction: Inbound}}], identity: [name]}
azurerm_network_security_perimeter_association: {holds: nothing, protects: {holds: network, by: resource_id}, protections: {access_mode: {safe: Enforced}}}
azurerm_firewall: {holds: network, identity: [name]}
azurerm_firewall_nat_rule_collection: {holds: network, doors: [{in: rule, sources: source_addresses, ports: destination_ports, protocol: protocols}], identity: [name]}
azurerm_public_ip: {holds: network, identity: [name]}
azurerm_nat_gateway: {holds: network, identity: [name]}
azurerm_route_table: {holds: network, standards: {route.next_hop_type: {safe: not Internet}}, identity: [name]}
azurerm_virtual_network_gateway: {holds: network, identity: [name]}
azurerm_virtual_network_peering: {holds: network, identity: [name]}
azurerm_private_endpoint: {holds: network, identity: [name]}
azurerm_lb: {holds: routing, exposures: {frontend_ip_configuration.public_ip_address_id: {unsafe: "?*"}}, identity: [name]}
azurerm_application_gateway: {holds: routing, identity: [name]}
azurerm_cdn_frontdoor_profile: {holds: routing, identity: [name]}
# A zone takes its records along, also those that were made by hand or by a program.
azurerm_dns_zone: {holds: data, identity: [name], restore: nothing; a new zone gets other name servers}
azurerm_dns_a_record: {holds: routing, identity: [zone_name, name]}
azurerm_dns_cname_record: {holds: routing, identity: [zone_name, name]}
azurerm_private_dns_zone: {holds: data, identity: [name], restore: writing its records again}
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

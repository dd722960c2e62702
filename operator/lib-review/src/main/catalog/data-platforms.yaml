# yaml-language-server: $schema=schema.json
# Types of data platforms. No schema of these providers is compared with this file.
# Sources: the documentation of snowflakedb/snowflake 2.20, databricks/databricks 1.128, mongodb/mongodbatlas 2.16,
# confluentinc/confluent 2.83 and Mongey/kafka, and the source of the first two for what happens to a table's columns.

# Snowflake
snowflake_database:
  holds: data
  backups: {data_retention_time_in_days: {safe: increasing, floor: 1}}
  identity: [name]
  restore: "UNDROP, within its time of retention"
  routine: [
    log_level, max_data_extension_time_in_days, suspend_task_after_num_failures, task_auto_retry_attempts, trace_level,
    user_task_timeout_ms]
snowflake_schema:
  holds: data
  backups: {data_retention_time_in_days: {safe: increasing, floor: 1}}
  identity: [database, name]
  restore: "UNDROP, within its time of retention"
  routine: [
    log_level, max_data_extension_time_in_days, suspend_task_after_num_failures, task_auto_retry_attempts, trace_level,
    user_task_timeout_ms]
# The provider drops a column that gets another name, and adds an empty one.
snowflake_table:
  holds: data
  contents: {column.name: {safe: unchanged}}
  backups: {data_retention_time_in_days: {safe: increasing, floor: 1}}
  identity: [database, schema, name]
  restore: "UNDROP, within its time of retention"
  routine: [change_tracking, cluster_by, column.default, column.nullable, column.type, primary_key, tag]
snowflake_execute: {holds: actor, acts: {execute: {unsafe: "*"}}, beyond: "true"}
snowflake_unsafe_execute: {holds: actor, acts: {execute: {unsafe: "*"}}, beyond: "true"}
snowflake_network_policy: {holds: network, doors: [{sources: allowed_ip_list}], identity: [name]}
snowflake_grant_privileges_to_account_role: {holds: identity, privileges: {privileges: {unsafe: MANAGE GRANTS}, strict_privilege_management: {unsafe: "true"}, all_privileges: {unsafe: "true"}, with_grant_option: {unsafe: "true"}}}
snowflake_share: {holds: identity, privileges: {accounts: {unsafe: "*"}}, identity: [name]}
snowflake_hybrid_table: {holds: data, contents: {column.name: {safe: unchanged}}, backups: {data_retention_time_in_days: {safe: increasing, floor: 1}}, identity: [database, schema, name]}
snowflake_iceberg_table: {holds: data, identity: [database, schema, name], restore: "UNDROP, within its time of retention"}
snowflake_dynamic_table: {holds: data, identity: [database, schema, name], restore: "UNDROP, within its time of retention", routine: [target_lag, warehouse]}
snowflake_secondary_database: {holds: data, backups: {data_retention_time_in_days: {safe: increasing, floor: 1}}, identity: [name], restore: replicating its primary database again}
snowflake_account: {holds: data, identity: [name], restore: "UNDROP, within its grace period"}
snowflake_managed_account: {holds: data, identity: [name]}
snowflake_image_repository: {holds: data, identity: [database, schema, name], restore: "pushing its images again, where somebody still has them"}
# A stage without a URL is internal, and stores its files itself.
snowflake_stage: {holds: data, where: {url: {"*://*": routing}}, identity: [database, schema, name], restore: a copy of its files elsewhere, routine: [copy_options, file_format]}
snowflake_stage_internal: {holds: data, identity: [database, schema, name], restore: a copy of its files elsewhere, routine: [directory, file_format]}
"snowflake_stage_external_*": {holds: routing, identity: [database, schema, name]}
"snowflake_secret_with_*": {holds: secrets, identity: [database, schema, name], restore: "its value, where somebody still has it"}
snowflake_user_programmatic_access_token: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
snowflake_external_table: {holds: routing, identity: [database, schema, name]}
snowflake_view: {holds: routing, standards: {is_secure: {safe: "true"}}, identity: [database, schema, name]}
snowflake_materialized_view: {holds: routing, standards: {is_secure: {safe: "true"}}, identity: [database, schema, name]}
snowflake_warehouse: {holds: compute, identity: [name]}
"snowflake_file_format*": {holds: nothing, identity: [database, schema, name]}
snowflake_task: {holds: actor, acts: {sql_statement: {unsafe: "*"}, started: {unsafe: "true"}}, effect: "the task's SQL runs on its schedule, and can change or delete data", identity: [database, schema, name]}
snowflake_account_role: {holds: identity, identity: [name]}
snowflake_database_role: {holds: identity, identity: [database, name]}
snowflake_user: {holds: identity, identity: [name]}
snowflake_service_user: {holds: identity, identity: [name]}
snowflake_legacy_service_user: {holds: identity, identity: [name]}
snowflake_grant_account_role: {holds: identity, privileges: {role_name: {unsafe: ["*ADMIN", "*ADMIN\""]}, parent_role_name: {unsafe: [PUBLIC, "\"PUBLIC\""]}}}
snowflake_grant_database_role: {holds: identity, privileges: {parent_role_name: {unsafe: [PUBLIC, "\"PUBLIC\""]}}}
snowflake_grant_application_role: {holds: identity}
snowflake_grant_privileges_to_database_role: {holds: identity, privileges: {all_privileges: {unsafe: "true"}, with_grant_option: {unsafe: "true"}}}
snowflake_grant_privileges_to_share: {holds: identity, privileges: {to_share: {unsafe: "*"}}}
snowflake_grant_ownership: {holds: identity, privileges: {outbound_privileges: {unsafe: REVOKE}}}

# Databricks
databricks_metastore: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [name], restore: nothing; a metastore takes its catalogs along}
databricks_catalog:
  holds: data
  protections: {force_destroy: {safe: "false"}}
  standards: {isolation_mode: {safe: ISOLATED}}
  identity: [name]
  restore: nothing; a catalog takes its schemas and tables along
  routine: [enable_predictive_optimization, properties]
databricks_schema:
  holds: data
  protections: {force_destroy: {safe: "false"}}
  identity: [catalog_name, name]
  restore: nothing; a schema takes its tables and volumes along
  routine: [enable_predictive_optimization, properties]
# With as many columns as before the provider renames them. Otherwise it drops those whose names are gone.
databricks_sql_table:
  holds: data
  where: {table_type: {VIEW: routing}}
  contents: {column.name: {safe: unchanged or renamed}}
  identity: [catalog_name, schema_name, name]
  restore: "UNDROP TABLE, within seven days"
  routine: [cluster_id, cluster_keys, column.nullable, column.type, column.type_json, view_definition, warehouse_id]
databricks_volume: {holds: data, where: {volume_type: {EXTERNAL: routing}}, identity: [catalog_name, schema_name, name], restore: a copy of its files elsewhere}
databricks_registered_model: {holds: data, identity: [catalog_name, schema_name, name]}
databricks_mlflow_experiment: {holds: data, identity: [name]}
databricks_database_instance: {holds: data, backups: {retention_window_in_days: {safe: increasing, floor: 1}}, identity: [name], routine: [capacity, node_count]}
databricks_mws_workspaces: {holds: data, identity: [workspace_name], restore: nothing; a workspace takes its notebooks and jobs along}
databricks_secret_scope: {holds: secrets, identity: [name], restore: nothing; a scope takes its secrets along}
databricks_secret: {holds: secrets, replace: new-version, identity: [scope, key], restore: "its value, where somebody still has it"}
databricks_token: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
databricks_obo_token: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
databricks_service_principal_secret: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
databricks_external_location: {holds: routing, protections: {force_destroy: {safe: "false"}}, identity: [name]}
databricks_storage_credential: {holds: identity, identity: [name]}
databricks_cluster: {holds: compute, identity: [cluster_name]}
databricks_instance_pool: {holds: compute, identity: [instance_pool_name]}
databricks_sql_endpoint: {holds: compute, identity: [name]}
databricks_group: {holds: identity, identity: [display_name]}
databricks_group_member: {holds: identity}
databricks_group_role: {holds: identity, privileges: {role: {unsafe: "*admin*"}}}
databricks_user_role: {holds: identity, privileges: {role: {unsafe: "*admin*"}}}
databricks_service_principal_role: {holds: identity, privileges: {role: {unsafe: "*admin*"}}}
databricks_permission_assignment: {holds: identity, privileges: {permissions: {unsafe: ADMIN}}}
databricks_mws_permission_assignment: {holds: identity, privileges: {permissions: {unsafe: ADMIN}}}
databricks_secret_acl: {holds: identity, privileges: {permission: {unsafe: MANAGE}}}
databricks_grant: {holds: identity, privileges: {privileges: {unsafe: [ALL_PRIVILEGES, MANAGE]}}}
# Each of these sets the whole list of permissions of its object.
databricks_grants:
  holds: identity
  overwrites: "true"
  grants: [catalog, credential, external_location, foreign_connection, metastore, model, schema, share, storage_credential, table, volume]
  privileges: {grant.privileges: {unsafe: [ALL_PRIVILEGES, MANAGE]}}
databricks_permissions:
  holds: identity
  overwrites: "true"
  grants: [cluster_id, cluster_policy_id, directory_id, experiment_id, instance_pool_id, job_id, notebook_id, pipeline_id, repo_id, sql_endpoint_id]
databricks_sql_permissions: {holds: identity, overwrites: "true"}
databricks_access_control_rule_set: {holds: identity, overwrites: "true"}

# MongoDB Atlas
mongodbatlas_cluster:
  holds: data
  protections: {termination_protection_enabled: {safe: "true"}}
  backups: {cloud_backup: {safe: "true"}, pit_enabled: {safe: "true"}, retain_backups_enabled: {safe: "true"}}
  standards: {encryption_at_rest_provider: {safe: not NONE}, paused: {safe: "false"}}
  identity: [name]
  restore: "a snapshot that was kept beyond the cluster, into a new cluster"
  disrupts:
    - effect: Atlas forces a new replica set, and may lose writes that were not replicated
      from: absent
      changes: [accept_data_risks_and_force_replica_set_reconfig]
  routine: [
    auto_scaling_compute_enabled, auto_scaling_compute_scale_down_enabled, auto_scaling_disk_gb_enabled, disk_size_gb,
    mongo_db_major_version, provider_auto_scaling_compute_max_instance_size, provider_auto_scaling_compute_min_instance_size,
    provider_disk_iops, provider_instance_size_name]
mongodbatlas_advanced_cluster:
  holds: data
  protections: {termination_protection_enabled: {safe: "true"}}
  backups: {backup_enabled: {safe: "true"}, pit_enabled: {safe: "true"}, retain_backups_enabled: {safe: "true"}}
  standards: {encryption_at_rest_provider: {safe: not NONE}, paused: {safe: "false"}}
  identity: [name]
  restore: "a snapshot that was kept beyond the cluster, into a new cluster"
  disrupts:
    - effect: Atlas forces a new replica set, and may lose writes that were not replicated
      from: absent
      changes: [accept_data_risks_and_force_replica_set_reconfig]
  routine: [
    mongo_db_major_version, replication_specs.container_id, replication_specs.external_id,
    replication_specs.region_configs.analytics_auto_scaling, replication_specs.region_configs.analytics_specs,
    replication_specs.region_configs.auto_scaling, replication_specs.region_configs.electable_specs,
    replication_specs.region_configs.read_only_specs, replication_specs.zone_id]
mongodbatlas_auditing: {holds: nothing, protections: {enabled: {safe: "true"}}}
mongodbatlas_flex_cluster: {holds: data, identity: [name], restore: a backup that lies outside of it}
mongodbatlas_project: {holds: data, identity: [name], routine: [name]}
mongodbatlas_cloud_backup_snapshot: {holds: data, restore: "nothing; a copy that is deleted is gone"}
mongodbatlas_cloud_backup_schedule: {holds: nothing, protects: {holds: data, by: cluster_name}, backups: {policy_item_hourly.retention_value: {safe: increasing, floor: 1}, policy_item_daily.retention_value: {safe: increasing, floor: 1}, policy_item_weekly.retention_value: {safe: increasing, floor: 1}, policy_item_monthly.retention_value: {safe: increasing, floor: 1}, restore_window_days: {safe: increasing, floor: 1}, copy_settings: {safe: present}}}
mongodbatlas_online_archive: {holds: data, acts: {criteria.expire_after_days: {unsafe: "*"}, data_expiration_rule.expire_after_days: {unsafe: "*"}}, beyond: "true", expires: [{after: data_expiration_rule.expire_after_days}]}
mongodbatlas_project_ip_access_list: {holds: network, doors: [{sources: [cidr_block, ip_address]}]}
mongodbatlas_database_user: {holds: secrets, privileges: {roles.role_name: {unsafe: ["*Admin*", "*AnyDatabase", root]}}, credential: "true", identity: [username], restore: "making it again, with its password and its rights"}
mongodbatlas_serverless_instance: {holds: data, protections: {termination_protection_enabled: {safe: "true"}}, identity: [name]}
mongodbatlas_organization: {holds: data, identity: [name]}
# A job that only prepares a download names no target.
mongodbatlas_cloud_backup_snapshot_restore_job:
  holds: actor
  wipes: [{target: delivery_type_config.target_cluster_name, harm: restore a backup over its data}]
mongodbatlas_api_key: {holds: secrets, privileges: {role_names: {unsafe: ["*_OWNER", "*_ADMIN"]}}, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
mongodbatlas_project_api_key: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
mongodbatlas_team: {holds: identity, identity: [name]}
mongodbatlas_team_project_assignment: {holds: identity, privileges: {role_names: {unsafe: ["*_OWNER", "*_ADMIN"]}}}
mongodbatlas_cloud_user_project_assignment: {holds: identity, privileges: {roles: {unsafe: ["*_OWNER", "*_ADMIN"]}}}
mongodbatlas_cloud_user_org_assignment: {holds: identity, privileges: {roles.org_roles: {unsafe: ["*_OWNER", "*_ADMIN"]}}}
mongodbatlas_alert_configuration: {holds: actor}
mongodbatlas_maintenance_window: {holds: nothing}

# Kafka and Confluent
kafka_topic:
  holds: data
  settings: [config]
  identity: [name]
  restore: nothing; Kafka keeps no copy of a topic
  routine: [
    config.cleanup.policy, config.compression.type, config.max.message.bytes, config.min.insync.replicas, config.retention.bytes,
    config.retention.ms, config.segment.bytes, config.segment.ms, replication_factor, partitions]
confluent_kafka_topic:
  holds: data
  settings: [config]
  identity: [topic_name]
  restore: nothing; Kafka keeps no copy of a topic
  routine: [
    config.cleanup.policy, config.max.message.bytes, config.min.insync.replicas, config.retention.bytes,
    config.retention.ms, config.segment.bytes, config.segment.ms, credentials, partitions_count]
kafka_acl: {holds: identity, privileges: {acl_operation: {unsafe: All}, acl_principal: {unsafe: "User:?"}}}
kafka_user_scram_credential: {holds: secrets, identity: [username], replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
confluent_environment: {holds: data, identity: [display_name], restore: nothing; an environment takes its schemas along, routine: [display_name]}
confluent_kafka_cluster:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  identity: [display_name]
  restore: nothing; a cluster takes its topics along
  routine: [dedicated.cku, display_name]
confluent_kafka_mirror_topic: {holds: data, identity: [mirror_topic_name], restore: mirroring its source again}
confluent_ksql_cluster: {holds: data, identity: [display_name]}
confluent_schema: {holds: data, protections: {hard_delete: {safe: "false"}}, identity: [subject_name], routine: [schema, schema_identifier, schema_reference, version]}
confluent_schema_registry_kek: {holds: keys, identity: [name]}
confluent_schema_registry_dek: {holds: keys}
confluent_api_key: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
confluent_service_account: {holds: identity, identity: [display_name]}
confluent_role_binding: {holds: identity, privileges: {role_name: {unsafe: "*Admin"}}}
confluent_kafka_acl: {holds: identity, privileges: {operation: {unsafe: ALL}, principal: {unsafe: "User:?"}}}
confluent_flink_compute_pool: {holds: compute, identity: [display_name]}
confluent_network: {holds: network, identity: [display_name]}

# yaml-language-server: $schema=schema.json
# What Google Cloud resource types hold, which attributes protect them, and who can reach them.
# Sources: the schema and real plans of the hashicorp/google provider 7.33.0, and documentation of the services themselves.
# google_firebase_database_instance and google_compute_machine_image are in google-beta alone, and were not compared with it.

# databases
google_sql_database_instance:
  holds: data
  protections: {deletion_protection: {safe: "true"}, settings.deletion_protection_enabled: {safe: "true"}}
  backups:
    settings.backup_configuration.enabled: {safe: "true"}
    settings.backup_configuration.point_in_time_recovery_enabled: {safe: "true"}
    settings.backup_configuration.transaction_log_retention_days: {safe: increasing, floor: 1}
    settings.backup_configuration.backup_retention_settings.retained_backups: {safe: increasing, floor: 1}
    settings.retain_backups_on_delete: {safe: "true"}
    settings.final_backup_config.enabled: {safe: "true"}
  exposures: {settings.ip_configuration.ipv4_enabled: {unsafe: "true"}}
  doors: [{in: settings.ip_configuration.authorized_networks, sources: value}]
  standards: {settings.connector_enforcement: {safe: REQUIRED}, settings.activation_policy: {safe: ALWAYS}, settings.availability_type: {safe: REGIONAL}, master_instance_name: {safe: present}, settings.ip_configuration.ssl_mode: {safe: not ALLOW_UNENCRYPTED_AND_ENCRYPTED}}
  filled: [settings]
  identity: [name]
  restore: a backup while the instance exists
  routine: [
    database_version, maintenance_version, node_count, root_password, root_password_wo_version, settings.backup_configuration.start_time,
    settings.data_cache_config, settings.database_flags, settings.deny_maintenance_period, settings.disk_autoresize,
    settings.disk_autoresize_limit, settings.disk_size, settings.edition, settings.insights_config,
    settings.ip_configuration.authorized_networks.name, settings.maintenance_window, settings.password_validation_policy, settings.tier,
    settings.version]
  notes:
    - effect: clients that connect without a Cloud SQL connector are locked out
      to: REQUIRED
      changes: [settings.connector_enforcement]
    - effect: "clients that connect without TLS, or without a required certificate, are locked out"
      to: [ENCRYPTED_ONLY, TRUSTED_CLIENT_CERTIFICATE_REQUIRED]
      changes: [settings.ip_configuration.ssl_mode]
    - effect: "the database restarts during the apply, and drops its connections"
      changes: [
        database_version, maintenance_version, settings.availability_type, settings.backup_configuration.binary_log_enabled,
        settings.backup_configuration.point_in_time_recovery_enabled, settings.data_cache_config.data_cache_enabled, settings.edition,
        settings.insights_config.query_string_length, settings.tier]
    - effect: the database restarts during the apply if one of the changed flags requires it
      changes: [settings.database_flags]
google_sql_database: {holds: data, identity: [instance, name], restore: "a backup or a point in time of its instance, into another instance"}
google_sql_user:
  holds: secrets
  credential: "true"
  identity: [instance, name]
  restore: "making it again, with its password and its rights"
  routine: [password, password_wo_version]
google_sql_ssl_cert: {holds: secrets, credential: "true", identity: [instance, common_name], restore: "nothing; a new one is another credential, and each client has to get it"}
google_sql_provision_script: {holds: actor, replace: new-version, acts: {script: {unsafe: "*"}}, beyond: "true"}
google_alloydb_user: {holds: secrets, credential: "true", privileges: {database_roles: {unsafe: alloydbsuperuser}}, identity: [cluster, user_id], restore: "making it again, with its password and its rights"}
google_alloydb_cluster:
  holds: data
  protections: {deletion_policy: {safe: not FORCE}, deletion_protection: {safe: "true"}}
  backups: {automated_backup_policy.enabled: {safe: "true"}, automated_backup_policy.quantity_based_retention.count: {safe: increasing, floor: 1}, automated_backup_policy.time_based_retention.retention_period: {safe: increasing, floor: 1}, automated_backup_policy.weekly_schedule.days_of_week: {safe: unchanged}, continuous_backup_config.enabled: {safe: "true"}, continuous_backup_config.recovery_window_days: {safe: increasing, floor: 1}}
  identity: [cluster_id]
  restore: "a backup, into a new cluster"
  routine: [database_version, display_name, maintenance_update_policy, skip_await_major_version_upgrade]
google_alloydb_instance:
  holds: compute
  exposures: {network_config.enable_public_ip: {unsafe: "true"}}
  doors: [{in: network_config.authorized_external_networks, sources: cidr_range}]
  identity: [instance_id]
  filled: [network_config]
  routine: [database_flags, display_name, machine_config, query_insights_config, read_pool_config]
  notes:
    - effect: "the database restarts during the apply, and drops its connections"
      changes: [machine_config.cpu_count, machine_config.machine_type]
    - effect: the database restarts during the apply if one of the changed flags requires it
      changes: [database_flags]
google_spanner_instance:
  holds: data
  protections: {force_destroy: {safe: "false"}}
  backups: {default_backup_schedule_type: {safe: AUTOMATIC}}
  identity: [name]
  restore: "a backup that lies outside of it"
  routine: [autoscaling_config, display_name, edition, num_nodes, processing_units]
# Statements that are added to `ddl` run as soon as the change is applied. An index can be built again.
google_spanner_database:
  holds: data
  protections: {deletion_protection: {safe: "true"}, enable_drop_protection: {safe: "true"}}
  backups: {version_retention_period: {safe: increasing, floor: 3600}}
  acts: {ddl: {unsafe: ["*drop table*", "*drop schema*", "*alter table * drop *", "*alter table * row deletion*", "*alter table * ttl *"]}}
  effect: "the statement runs during the apply, and can delete data"
  identity: [name]
  restore: "a backup, into a new database"
google_spanner_backup_schedule: {holds: nothing, protects: {holds: data, by: database}, backups: {retention_duration: {safe: increasing, floor: 1}, spec.cron_spec.text: {safe: unchanged}}}
google_bigtable_instance:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  identity: [name]
  restore: "a backup that lies outside of it"
  routine: [cluster.autoscaling_config, cluster.num_nodes, display_name]
# A column family that gets another name is dropped, with all its cells.
google_bigtable_table:
  holds: data
  protections: {deletion_protection: {safe: PROTECTED}}
  contents: {column_family.family: {safe: unchanged}}
  backups: {automated_backup_policy.retention_period: {safe: increasing, floor: 1}}
  identity: [name]
  restore: "a backup, or undelete within seven days"
  routine: [automated_backup_policy.frequency]
google_bigtable_gc_policy: {holds: nothing, acts: {max_age.duration: {unsafe: "*"}, max_version.number: {unsafe: "*"}, gc_rules: {unsafe: "*"}}, effect: "cells that are older, or beyond that number of versions, are deleted", filled: [max_age], configures: table, expires: [{after: [max_age.duration, max_age.days, max_version.number, gc_rules], only: [instance_name, column_family, mode]}]}
google_firestore_database:
  holds: data
  protections: {delete_protection_state: {safe: DELETE_PROTECTION_ENABLED}}
  backups: {point_in_time_recovery_enablement: {safe: POINT_IN_TIME_RECOVERY_ENABLED}}
  identity: [name]
  restore: "a backup or an export, into a new database"
  routine: [concurrency_mode]
google_firestore_backup_schedule: {holds: nothing, protects: {holds: data, by: database}, backups: {retention: {safe: increasing, floor: 1}}}
google_firestore_field: {holds: nothing, acts: {ttl_config.state: {unsafe: "*"}}, effect: documents are deleted once the time in this field has passed, configures: database, expires: [{after: ttl_config.state, only: [collection, field]}]}
google_firestore_user_creds: {holds: secrets, credential: "true", identity: [database, name], restore: "nothing; a new one is another credential, and each client has to get it"}
google_redis_instance:
  holds: data
  backups: {persistence_config.persistence_mode: {safe: not DISABLED}}
  standards: {auth_enabled: {safe: "true"}, redis_configs.maxmemory-policy: {safe: noeviction}}
  identity: [name]
  restore: "an exported RDB file"
  routine: [display_name, maintenance_policy, maintenance_version, memory_size_gb, read_replicas_mode, redis_version, replica_count]
  notes:
    - effect: "the nodes restart or are exchanged, and clients lose their connections"
      changes: [maintenance_version, memory_size_gb, redis_version]
google_redis_cluster:
  holds: data
  protections: {deletion_protection_enabled: {safe: "true"}}
  backups: {persistence_config.mode: {safe: not DISABLED}, automated_backup_config.retention: {safe: increasing, floor: 1}}
  identity: [name]
  restore: "a backup, into a new one"
  routine: [maintenance_policy, maintenance_version, node_type, replica_count, shard_count]
google_memcache_instance: {holds: data, identity: [name]}
google_memorystore_instance:
  holds: data
  protections: {deletion_protection_enabled: {safe: "true"}}
  backups: {persistence_config.mode: {safe: not DISABLED}, automated_backup_config.retention: {safe: increasing, floor: 1}}
  identity: [instance_id]
  restore: "a backup, into a new one"
  routine: [engine_version, maintenance_policy, maintenance_version, node_type, replica_count, shard_count]
google_alloydb_backup: {holds: data, identity: [backup_id], restore: "nothing; a copy that is deleted is gone"}
google_firestore_document: {holds: data, identity: [collection, document_id], restore: a point in time or a backup of its database}
google_firebase_database_instance: {holds: data, identity: [instance_id], restore: an export that was made before}
google_healthcare_dataset: {holds: data, identity: [name], restore: nothing; a dataset takes its stores along}
google_healthcare_fhir_store: {holds: data, identity: [name], restore: an export that was made before}
google_healthcare_dicom_store: {holds: data, identity: [name], restore: an export that was made before}
google_healthcare_hl7_v2_store: {holds: data, identity: [name], restore: an export that was made before}
google_healthcare_consent_store: {holds: data, identity: [dataset, name]}
google_vertex_ai_dataset: {holds: data, identity: [display_name], restore: an export that was made before}
google_vertex_ai_featurestore: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [name], restore: an export that was made before}
google_vertex_ai_featurestore_entitytype: {holds: data, identity: [featurestore, name], restore: an export that was made before}
google_vertex_ai_featurestore_entitytype_feature: {holds: data, identity: [entitytype, name], restore: an export that was made before}
google_vertex_ai_feature_online_store: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [name]}
google_vertex_ai_index: {holds: data, identity: [display_name], restore: "writing its vectors again, from what they were made of"}
google_vertex_ai_tensorboard: {holds: data, identity: [display_name]}
# Each region has this setting anyway; the tier `unprovisioned` deletes all that the service holds there.
google_vertex_ai_rag_engine_config: {holds: data, acts: {rag_managed_db_config.unprovisioned: {unsafe: an empty object}}, effect: all RAG Engine data in the region is deleted, beyond: "true", identity: [region], restore: nothing}
google_vector_search_collection: {holds: data, identity: [collection_id], restore: "writing its vectors again, from what they were made of"}
google_discovery_engine_data_store: {holds: data, identity: [data_store_id], restore: "indexing its documents again, from where they came"}
google_discovery_engine_data_connector: {holds: data, identity: [collection_id], restore: "indexing its documents again, from where they came"}
google_document_ai_processor: {holds: data, identity: [display_name]}
google_chronicle_data_table: {holds: data, acts: {row_time_to_live: {unsafe: "*"}}, effect: rows are deleted after that time, identity: [data_table_id], restore: an export that was made before, expires: [{after: row_time_to_live}]}
google_oracle_database_autonomous_database: {holds: data, protections: {deletion_protection: {safe: "true"}}, backups: {properties.backup_retention_period_days: {safe: increasing, floor: 1}}, identity: [autonomous_database_id], restore: a backup that lies outside of it}
google_oracle_database_db_system: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [db_system_id], restore: a backup that lies outside of it}
google_oracle_database_cloud_vm_cluster: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [cloud_vm_cluster_id], restore: a backup that lies outside of it}
google_oracle_database_exadb_vm_cluster: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [exadb_vm_cluster_id], restore: a backup that lies outside of it}
google_oracle_database_cloud_exadata_infrastructure: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [cloud_exadata_infrastructure_id], restore: a backup that lies outside of it}
google_oracle_database_exascale_db_storage_vault: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [exascale_db_storage_vault_id], restore: a backup that lies outside of it}
google_biglake_catalog: {holds: data, identity: [name], restore: "defining its tables again; their files stay where they are"}
google_biglake_database: {holds: data, identity: [catalog, name], restore: "defining its tables again; their files stay where they are"}
google_biglake_table: {holds: routing, identity: [database, name]}
google_biglake_iceberg_catalog: {holds: data, identity: [name]}
google_biglake_iceberg_table: {holds: data, identity: [catalog, namespace, name]}
google_bigquery_data_transfer_config: {holds: actor, acts: {schedule: {unsafe: "*"}, params.query: {unsafe: "*"}}, beyond: "true", identity: [display_name]}
google_bigquery_dataset:
  holds: data
  protections: {delete_contents_on_destroy: {safe: "false"}}
  backups: {max_time_travel_hours: {safe: increasing, floor: 48}}
  acts: {default_table_expiration_ms: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, default_partition_expiration_ms: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}, default_encryption_configuration.kms_key_name: {unsafe: "*", effect: whoever controls that key can make newly written data unreadable}}
  effect: new tables or partitions are deleted after that time
  exposures: {access.special_group: {unsafe: [allUsers, allAuthenticatedUsers]}, access.iam_member: {unsafe: [allUsers, allAuthenticatedUsers]}}
  privileges: {access.domain: {unsafe: "?*"}}
  filled: [access]
  identity: [dataset_id]
  restore: "UNDROP SCHEMA, within its window of time travel (seven days at most)"
  expires:
    - {after: [default_table_expiration_ms, default_partition_expiration_ms]}
  routine: [access, friendly_name, storage_billing_model]
google_bigquery_dataset_access: {holds: identity, privileges: {role: {unsafe: [OWNER, roles/bigquery.dataOwner, roles/bigquery.admin]}, domain: {unsafe: "?*"}}, exposures: {special_group: {unsafe: [allUsers, allAuthenticatedUsers]}, iam_member: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_bigquery_table:
  holds: data
  where: {type: {VIEW: routing}}
  contents: {schema.name: {safe: unchanged}}
  protections: {deletion_protection: {safe: "true"}}
  acts: {expiration_time: {unsafe: "*"}, time_partitioning.expiration_ms: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"], effect: older partitions are deleted}}
  effect: the table is deleted at that time
  identity: [table_id]
  restore: "a table snapshot, or time travel (seven days at most)"
  expires: [{after: [expiration_time, time_partitioning.expiration_ms]}]
  routine: [
    clustering, friendly_name, max_staleness, require_partition_filter, schema.fields.mode, schema.fields.type, schema.mode, schema.type,
    table_constraints, view]
  filled: [time_partitioning.expiration_ms]
google_bigquery_job:
  holds: actor
  replace: new-version
  acts: {query.query: {unsafe: "*"}, load.source_uris: {unsafe: "*"}, copy.source_tables.table_id: {unsafe: "*"}, extract.destination_uris: {unsafe: "*"}}
  beyond: "true"
  wipes:
    - {target: query.destination_table.table_id, when: {query.write_disposition: "WRITE_TRUNCATE*"}, harm: replace its rows}
    - {target: load.destination_table.table_id, when: {load.write_disposition: "WRITE_TRUNCATE*"}, harm: replace its rows}
    - {target: copy.destination_table.table_id, when: {copy.write_disposition: "WRITE_TRUNCATE*"}, harm: replace its rows}
google_bigquery_row_access_policy: {holds: identity, standards: {filter_predicate: {safe: unchanged}}, identity: [dataset_id, table_id, policy_id]}
google_bigquery_dataset_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_bigquery_table_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}

# objects, files and disks
google_storage_bucket:
  holds: data
  protections:
    force_destroy: {safe: "false"}
    uniform_bucket_level_access: {safe: "true"}
    public_access_prevention: {safe: enforced}
  backups: {versioning.enabled: {safe: "true"}, soft_delete_policy.retention_duration_seconds: {safe: increasing, floor: 1}, retention_policy.retention_period: {safe: increasing, floor: 1}, default_event_based_hold: {safe: "true"}}
  acts: {lifecycle_rule.action.type: {unsafe: Delete}, retention_policy.is_locked: {unsafe: "true", effect: "nobody can ever shorten the retention period, or delete an object before it ends"}, encryption.default_kms_key_name: {unsafe: "*", effect: whoever controls that key can make newly written data unreadable}}
  effect: "matching objects are deleted, including those that exist today"
  identity: [name]
  restore: "soft delete, while its time lasts (seven days unless it was changed): the bucket first, then its objects"
  expires:
    - in: lifecycle_rule
      when: {action.type: Delete}
      archived: {condition.with_state: ARCHIVED, condition.num_newer_versions: "*", condition.days_since_noncurrent_time: "*", condition.noncurrent_time_before: "*"}
      least: [condition.age, condition.days_since_noncurrent_time, condition.days_since_custom_time, condition.num_newer_versions]
      prefix: condition.matches_prefix
      only: [condition.matches_suffix, condition.matches_storage_class, condition.created_before, condition.custom_time_before, condition.noncurrent_time_before]
  routine: [autoclass, cors, lifecycle_rule.action.storage_class, logging, rpo, storage_class, website]
  notes:
    - effect: all access that only an ACL grants ends
      to: "true"
      changes: [uniform_bucket_level_access]
    - effect: anyone who relies on public access to the bucket loses it
      to: enforced
      changes: [public_access_prevention]
    - effect: uploads with a key that the client supplies fail
      to: FullyRestricted
      changes: [encryption.customer_supplied_encryption_enforcement_config.restriction_mode]
  disrupts:
    - effect: "clients from all other networks are locked out, perhaps even the run that would have to revert this"
      to: Enabled
      changes: [ip_filter.mode]
  locks:
    - effect: "nobody can delete an object before that period ends, and the locked period can never be shortened"
      when: {retention_policy.is_locked: "true"}
      changes: [retention_policy.retention_period]
  hardening:
    encryption.customer_supplied_encryption_enforcement_config.restriction_mode: {safe: FullyRestricted}
  filled: [encryption.customer_supplied_encryption_enforcement_config.effective_time]
google_storage_bucket_object:
  holds: data
  replace: new-version
  protections: {temporary_hold: {safe: "true"}, event_based_hold: {safe: "true"}}
  overwrites: "true"
  identity: [bucket, name]
  restore: "an earlier version, or soft delete while its time lasts"
  routine: [
    cache_control, content, content_disposition, content_encoding, content_language, content_type, detect_md5hash, metadata, source,
    source_md5hash]
  locks:
    - effect: nobody can delete this object before that time
      when: {retention.mode: Locked}
      changes: [retention.mode, retention.retain_until_time]
google_storage_folder: {holds: nothing, where: {force_destroy: {"true": data}}, protections: {force_destroy: {safe: "false"}}, identity: [bucket, name]}
google_storage_bucket_iam_member: {holds: identity, privileges: {member: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/storage.admin, roles/storage.legacyBucketOwner]}}, exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_storage_bucket_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_storage_bucket_iam_binding: {holds: identity, holders: [members], privileges: {members: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/storage.admin, roles/storage.legacyBucketOwner]}}, exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}, overwrites: "true"}
google_storage_bucket_acl: {holds: identity, exposures: {predefined_acl: {unsafe: ["public*", "authenticated*"]}, role_entity: {unsafe: ["*:allUsers", "*:allAuthenticatedUsers"]}}, filled: [role_entity], overwrites: "true", grants: [bucket]}
google_storage_bucket_access_control: {holds: identity, exposures: {entity: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_storage_object_access_control: {holds: identity, exposures: {entity: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_storage_default_object_acl: {holds: identity, exposures: {role_entity: {unsafe: ["*:allUsers", "*:allAuthenticatedUsers"]}}, overwrites: "true", grants: [bucket]}
google_storage_default_object_access_control: {holds: identity, exposures: {entity: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_storage_object_acl: {holds: identity, exposures: {predefined_acl: {unsafe: ["public*", "authenticated*"]}, role_entity: {unsafe: ["*:allUsers", "*:allAuthenticatedUsers"]}}, filled: [role_entity], overwrites: "true", grants: [bucket, object]}
google_storage_hmac_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
google_storage_transfer_job:
  holds: actor
  acts: {transfer_spec.transfer_options.delete_objects_from_source_after_transfer: {unsafe: "true"}, transfer_spec.transfer_options.delete_objects_unique_in_sink: {unsafe: "true"}, transfer_spec.transfer_options.overwrite_objects_already_existing_in_sink: {unsafe: "true"}, transfer_spec.transfer_options.overwrite_when: {unsafe: [ALWAYS, DIFFERENT]}, replication_spec.transfer_options.delete_objects_from_source_after_transfer: {unsafe: "true"}, replication_spec.transfer_options.delete_objects_unique_in_sink: {unsafe: "true"}}
  beyond: "true"
  wipes:
    - target: transfer_spec.gcs_data_sink.bucket_name
      when: {transfer_spec.transfer_options.delete_objects_unique_in_sink: "true"}
      harm: schedule the deletion of its objects that the source lacks
    - target: transfer_spec.gcs_data_source.bucket_name
      when: {transfer_spec.transfer_options.delete_objects_from_source_after_transfer: "true"}
      harm: schedule the deletion of its objects after their transfer
google_storage_batch_operations_job: {holds: actor, replace: new-version, acts: {delete_object.permanent_object_deletion_enabled: {unsafe: "*"}, rewrite_object.kms_key: {unsafe: "*"}, put_object_hold.event_based_hold: {unsafe: UNSET}, put_object_hold.temporary_hold: {unsafe: UNSET}}, beyond: "true"}
google_compute_disk:
  holds: data
  backups: {create_snapshot_before_destroy: {safe: "true"}}
  identity: [name]
  restore: "a snapshot"
  routine: [provisioned_iops, provisioned_throughput, size]
google_compute_region_disk:
  holds: data
  backups: {create_snapshot_before_destroy: {safe: "true"}}
  identity: [name]
  restore: "a snapshot"
  routine: [provisioned_iops, provisioned_throughput, size]
google_compute_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
google_compute_image: {holds: data, identity: [name], restore: "building it again, from what it was made of"}
google_compute_resource_policy: {holds: nothing, backups: {snapshot_schedule_policy.schedule.hourly_schedule.hours_in_cycle: {safe: unchanged}, snapshot_schedule_policy.retention_policy.max_retention_days: {safe: increasing, floor: 1}, snapshot_schedule_policy.retention_policy.on_source_disk_delete: {safe: not APPLY_RETENTION_POLICY}}, identity: [name]}
google_compute_disk_resource_policy_attachment: {holds: nothing, protects: {holds: data, by: disk}}
google_compute_region_disk_resource_policy_attachment: {holds: nothing, protects: {holds: data, by: disk}}
google_compute_disk_async_replication: {holds: nothing, protects: {holds: data, by: primary_disk}}
google_filestore_instance:
  holds: data
  protections: {deletion_protection_enabled: {safe: "true"}}
  identity: [name]
  restore: "a backup"
  routine: [file_shares.capacity_gb, performance_config]
google_filestore_backup: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
google_artifact_registry_repository:
  holds: data
  standards: {docker_config.immutable_tags: {safe: "true"}}
  acts: {cleanup_policies.action: {unsafe: DELETE}, cleanup_policy_dry_run: {unsafe: "false"}}
  effect: "the cleanup policies delete matching artifacts, even those that are in use"
  identity: [repository_id]
  restore: "pushing its images again, where somebody still has them"
  routine: [vulnerability_scanning_config]
google_sourcerepo_repository: {holds: data, identity: [name], restore: pushing it again from a clone}
google_secure_source_manager_repository: {holds: data, identity: [repository_id], restore: pushing it again from a clone}
google_secure_source_manager_instance: {holds: data, identity: [instance_id], restore: pushing it again from a clone}
google_netapp_volume: {holds: data, backups: {snapshot_policy.enabled: {safe: "true"}, backup_config.scheduled_backup_enabled: {safe: "true"}, backup_config.backup_policies: {safe: unchanged}}, identity: [name], restore: "a backup, into a new volume"}
google_netapp_backup_vault: {holds: data, identity: [name], restore: copies of its backups in another vault}
google_netapp_backup: {holds: data, identity: [vault_name, name], restore: "nothing; a copy that is deleted is gone"}
google_netapp_volume_snapshot: {holds: data, identity: [volume_name, name], restore: "nothing; a copy that is deleted is gone"}
google_netapp_backup_policy: {holds: nothing, backups: {enabled: {safe: "true"}, daily_backup_limit: {safe: increasing, floor: 1}, weekly_backup_limit: {safe: increasing, floor: 1}, monthly_backup_limit: {safe: increasing, floor: 1}}, identity: [name]}
google_netapp_volume_replication: {holds: nothing, where: {delete_destination_volume: {"true": data}}, protects: {holds: data, by: volume_name}, protections: {delete_destination_volume: {safe: "false"}}, backups: {replication_enabled: {safe: "true"}, replication_schedule: {safe: unchanged}}}
google_backup_dr_backup_plan: {holds: nothing, backups: {backup_rules.backup_retention_days: {safe: increasing, floor: 1}, backup_rules.standard_schedule.recurrence_type: {safe: unchanged}, backup_rules.standard_schedule.hourly_frequency: {safe: unchanged}, log_retention_days: {safe: increasing, floor: 1}}, identity: [backup_plan_id]}
# What it restored is deleted with it, unless that was switched off.
google_backup_dr_restore_workload: {holds: nothing, where: {delete_restored_instance: {"true": data}}, protections: {delete_restored_instance: {safe: "false"}}}
google_backup_dr_backup_plan_association: {holds: nothing, protects: {holds: data, by: resource}, backups: {backup_plan: {safe: unchanged}}}
google_compute_instant_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
google_compute_region_instant_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
google_parallelstore_instance: {holds: data, identity: [instance_id], restore: a copy of its objects elsewhere}
google_lustre_instance: {holds: data, identity: [instance_id], restore: a copy of its objects elsewhere}
google_filestore_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
google_backup_dr_backup_vault:
  holds: data
  protections: {force_delete: {safe: "false"}, ignore_inactive_datasources: {safe: "false"}, ignore_backup_plan_references: {safe: "false"}}
  backups: {backup_minimum_enforced_retention_duration: {safe: increasing, floor: 1}}
  identity: [backup_vault_id]
  restore: copies of its backups in another vault
  locks:
    - effect: from that time nobody can shorten the vault's minimum retention
      changes: [effective_time]

# clusters and compute
google_container_cluster:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  # Without this block the whole world may speak to its API; with an empty one nobody from outside, and then the switch is there.
  doors:
    - sources: master_authorized_networks_config.cidr_blocks.cidr_block
      when: {private_cluster_config.enable_private_endpoint: ["false", absent]}
      unless: master_authorized_networks_config.gcp_public_cidrs_access_enabled
      endpoint: the cluster's public API endpoint
  exposures: {control_plane_endpoints_config.dns_endpoint_config.allow_external_traffic: {unsafe: "true"}}
  standards: {database_encryption.state: {safe: ENCRYPTED}, network_policy.enabled: {safe: "true"}, enable_legacy_abac: {safe: "false"}, binary_authorization.evaluation_mode: {safe: not DISABLED}}
  identity: [name]
  restore: nothing; a cluster takes what runs in it along
  filled: [control_plane_endpoints_config]
  routine: [
    cluster_autoscaling.resource_limits, cost_management_config, logging_config, maintenance_policy,
    master_authorized_networks_config.cidr_blocks.display_name, min_master_version, monitoring_config, node_pool.autoscaling,
    node_pool.node_count, node_pool.version, node_version, notification_config, release_channel, vertical_pod_autoscaling]
  hardening:
    security_posture_config.mode: {safe: DISABLED < BASIC < ENTERPRISE}
    security_posture_config.vulnerability_mode: {safe: VULNERABILITY_DISABLED < VULNERABILITY_BASIC < VULNERABILITY_ENTERPRISE}
google_container_node_pool: {holds: compute, identity: [name]}
google_container_aws_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
google_container_azure_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
google_edgecontainer_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
google_gkeonprem_vmware_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
google_gkeonprem_bare_metal_cluster: {holds: data, identity: [name], restore: "nothing; a cluster takes what runs in it along"}
google_gke_hub_scope_rbac_role_binding: {holds: identity, privileges: {role.predefined_role: {unsafe: ADMIN}}, holders: [user, group]}
google_gke_backup_backup_plan:
  holds: nothing
  protects: {holds: data, by: cluster}
  backups: {retention_policy.backup_retain_days: {safe: increasing, floor: 1}, backup_schedule.cron_schedule: {safe: unchanged}, backup_schedule.paused: {safe: "false"}, deactivated: {safe: "false"}, backup_config.include_volume_data: {safe: "true"}}
  locks:
    - effect: nobody can ever change the backup plan's retention policy
      changes: [retention_policy.locked]
# As on AWS: machines are replaced with their boot disk, and attached disks are things of their own.
google_compute_instance:
  holds: compute
  protections: {deletion_protection: {safe: "true"}}
  standards: {desired_status: {safe: not TERMINATED}}
  exposures: {network_interface.access_config.network_tier: {unsafe: "*"}, network_interface.ipv6_access_config.network_tier: {unsafe: "*"}}
  privileges: {metadata.ssh-keys: {unsafe: "?*"}}
  identity: [name]
  restore: a snapshot of its disks
  notes:
    - effect: "the server restarts: the provider stops it during the apply, and starts it again"
      changes: [
        advanced_machine_features, enable_display, machine_type, min_cpu_platform, service_account.email, service_account.scopes,
        shielded_instance_config]
google_compute_instance_template: {holds: nothing, replace: new-version}
google_compute_region_instance_template: {holds: nothing, replace: new-version}
google_compute_instance_group_manager: {holds: compute, backups: {stateful_disk.delete_rule: {safe: NEVER}}, identity: [name]}
google_compute_region_instance_group_manager: {holds: compute, backups: {stateful_disk.delete_rule: {safe: NEVER}}, identity: [name]}
google_compute_per_instance_config: {holds: compute, where: {preserved_state.disk.delete_rule: {ON_PERMANENT_INSTANCE_DELETION: data}}, backups: {preserved_state.disk.delete_rule: {safe: NEVER}}, identity: [instance_group_manager, name]}
google_compute_region_per_instance_config: {holds: compute, where: {preserved_state.disk.delete_rule: {ON_PERMANENT_INSTANCE_DELETION: data}}, backups: {preserved_state.disk.delete_rule: {safe: NEVER}}, identity: [region_instance_group_manager, name]}
google_compute_autoscaler: {holds: actor, identity: [name]}
google_cloud_run_service: {holds: compute, identity: [name]}
google_cloud_run_service_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_cloud_run_v2_service: {holds: compute, protections: {deletion_protection: {safe: "true"}}, standards: {ingress: {safe: not INGRESS_TRAFFIC_ALL}}, exposures: {invoker_iam_disabled: {unsafe: "true"}}, identity: [name]}
google_cloud_run_v2_service_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_cloud_run_v2_job: {holds: actor, protections: {deletion_protection: {safe: "true"}}, identity: [name]}
google_cloudfunctions_function: {holds: compute, identity: [name]}
google_cloudfunctions_function_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_cloudfunctions2_function: {holds: compute, standards: {service_config.ingress_settings: {safe: not ALLOW_ALL}}, identity: [name]}
google_workbench_instance: {holds: data, identity: [name], restore: a backup or snapshot of its disks}
google_notebooks_instance: {holds: data, identity: [name], restore: a backup or snapshot of its disks}
google_notebooks_runtime: {holds: data, identity: [name], restore: a backup or snapshot of its disks}
google_workstations_workstation: {holds: data, identity: [workstation_config_id, workstation_id], restore: a backup or snapshot of its disks}
google_workstations_workstation_config: {holds: compute, backups: {persistent_directories.gce_pd.reclaim_policy: {safe: RETAIN}}, identity: [workstation_config_id]}
google_data_fusion_instance: {holds: data, identity: [name]}
google_apigee_organization: {holds: data, backups: {retention: {safe: not MINIMUM}}, identity: [project_id], restore: "a paid one can be restored while its `retention` lasts"}
google_apigee_instance: {holds: data, identity: [name]}
google_apigee_environment: {holds: data, identity: [name]}
google_composer_environment: {holds: data, identity: [name], restore: a snapshot of the environment that was saved before}
google_compute_machine_image: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
google_dataproc_metastore_service: {holds: data, protections: {deletion_protection: {safe: "true"}}, backups: {scheduled_backup.enabled: {safe: "true"}}, identity: [service_id], restore: an export that was made before}
google_vmwareengine_private_cloud: {holds: data, identity: [name]}
google_vmwareengine_cluster: {holds: data, identity: [parent, name], restore: a backup that lies outside of it}
google_looker_instance: {holds: data, identity: [name], restore: an export that was made before}
google_app_engine_application: {holds: data}
google_dataproc_cluster: {holds: data, acts: {cluster_config.lifecycle_config.idle_delete_ttl: {unsafe: "*"}, cluster_config.lifecycle_config.auto_delete_time: {unsafe: "*"}}, effect: the cluster is deleted with its disks when that time is up, identity: [name], restore: what its jobs wrote to storage outside of it, expires: [{after: [cluster_config.lifecycle_config.idle_delete_ttl, cluster_config.lifecycle_config.auto_delete_time]}], filled: [cluster_config]}

# keys, secrets and identity
google_kms_key_ring: {holds: keys, identity: [name]}
google_kms_key_ring_iam_member: {holds: identity, privileges: {member: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/cloudkms.admin, "roles/cloudkms.*Decrypter*"]}}, exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_kms_key_ring_iam_binding: {holds: identity, holders: [members], privileges: {members: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/cloudkms.admin, "roles/cloudkms.*Decrypter*"]}}, exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}, overwrites: "true"}
google_kms_key_ring_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_kms_crypto_key:
  holds: keys
  standards: {rotation_period: {safe: present}}
  identity: [name]
  restore: "restoring its versions while they are only scheduled for destruction; afterwards nothing, and what they encrypted is lost"
  routine: [rotation_period]
google_kms_crypto_key_version: {holds: keys, protections: {state: {safe: ENABLED}}, restore: "restoring it while it is only scheduled for destruction; afterwards nothing, and what it encrypted is lost"}
google_kms_crypto_key_iam_member: {holds: identity, privileges: {member: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/cloudkms.admin]}}, exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_kms_crypto_key_iam_binding: {holds: identity, holders: [members], privileges: {members: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/cloudkms.admin]}}, exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}, overwrites: "true"}
google_kms_crypto_key_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_secret_manager_secret:
  holds: secrets
  protections: {deletion_protection: {safe: "true"}}
  backups: {version_destroy_ttl: {safe: increasing, floor: 1}}
  acts: {ttl: {unsafe: "*"}, expire_time: {unsafe: "*"}}
  effect: the secret is deleted with all its versions when that time is up
  identity: [secret_id]
  restore: "its value, where somebody still has it"
  expires: [{after: [ttl, expire_time]}]
  routine: [annotations, rotation, topics, version_aliases]
google_secret_manager_secret_version: {holds: secrets, replace: new-version, identity: [secret], standards: {enabled: {safe: "true"}}, restore: "its value, where somebody still has it"}
google_secret_manager_regional_secret: {holds: secrets, protections: {deletion_protection: {safe: "true"}}, backups: {version_destroy_ttl: {safe: increasing, floor: 1}}, acts: {ttl: {unsafe: "*"}, expire_time: {unsafe: "*"}}, effect: the secret is deleted with all its versions when that time is up, identity: [secret_id], restore: "its value, where somebody still has it", expires: [{after: [ttl, expire_time]}]}
google_secret_manager_regional_secret_version: {holds: secrets, replace: new-version, identity: [secret], standards: {enabled: {safe: "true"}}, restore: "its value, where somebody still has it"}
google_secret_manager_secret_iam_member: {holds: identity, privileges: {member: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/secretmanager.admin]}}, exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}}
google_secret_manager_secret_iam_binding: {holds: identity, holders: [members], privileges: {members: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/secretmanager.admin]}}, exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}, overwrites: "true"}
google_secret_manager_secret_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_apikeys_key: {holds: secrets, credential: "true", identity: [name], restore: undeleting it within 30 days}
google_iap_client: {holds: secrets, credential: "true", identity: [display_name], restore: "nothing; a new one is another credential, and each client has to get it"}
google_iam_oauth_client_credential: {holds: secrets, credential: "true", identity: [oauthclient, oauth_client_credential_id], restore: "nothing; a new one is another credential, and each client has to get it"}
google_iam_workforce_pool_provider_scim_token: {holds: secrets, credential: "true", identity: [scim_token_id], restore: "nothing; a new one is another credential, and each client has to get it"}
google_apigee_developer_app: {holds: secrets, credential: "true", identity: [developer_email, name]}
google_apigee_developer: {holds: secrets, identity: [email]}
google_apigee_app_group: {holds: secrets, identity: [name]}
google_apigee_environment_keyvaluemaps: {holds: secrets, identity: [env_id, name], restore: "its value, where somebody still has it"}
google_apigee_env_keystore: {holds: keys, identity: [env_id, name], restore: "the key, where somebody still has it"}
google_apigee_keystores_aliases_self_signed_cert: {holds: keys, replace: new-version, identity: [keystore, alias]}
google_privateca_certificate_authority: {holds: keys, protections: {deletion_protection: {safe: "true"}, skip_grace_period: {safe: "false"}, ignore_active_certificates_on_deletion: {safe: "false"}}, identity: [certificate_authority_id], restore: "undeleting it within 30 days, unless `skip_grace_period` was set"}
google_service_account: {holds: identity, standards: {disabled: {safe: "false"}}, identity: [account_id]}
google_service_account_key: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
# Whoever gets a role on an account can act as it, keys or not; a principal of a pool comes from another identity provider.
google_service_account_iam_member:
  holds: identity
  privileges: {role: {unsafe: ["roles/iam.serviceAccount*", roles/owner, roles/editor]}, member: {unsafe: ["principal://*", "principalSet://*"]}}
  exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}
  identity: [service_account_id, role, member]
google_service_account_iam_binding:
  holds: identity
  holders: [members]
  privileges: {role: {unsafe: ["roles/iam.serviceAccount*", roles/owner, roles/editor]}, members: {unsafe: ["principal://*", "principalSet://*"]}}
  exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}
  overwrites: "true"
  identity: [service_account_id, role]
google_service_account_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
# In a whole project also who only reads gets the secrets and data of everything.
google_project_iam_member: {holds: identity, exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}, privileges: {member: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/viewer, "roles/*dmin", "roles/iam.*", "roles/secretmanager.secretAccess*", "roles/cloudkms.*Decrypter*", roles/storage.objectViewer, roles/storage.objectUser, "roles/bigquery.data*", "roles/spanner.database*", roles/bigtable.reader, roles/bigtable.user, roles/logging.privateLogViewer, "roles/compute.instanceAdmin*", roles/run.developer, roles/cloudfunctions.developer, roles/deploymentmanager.editor, roles/datastore.owner, roles/container.developer, "roles/compute.os*Login", "roles/cloudbuild.*ditor", roles/dataproc.editor, roles/dataflow.developer, roles/appengine.deployer, roles/writer, roles/reader, "roles/*.serviceAgent", roles/cloudbuild.builds.builder, roles/cloudsql.editor, roles/file.editor, roles/redis.editor]}}}
google_project_iam_binding: {holds: identity, exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}, privileges: {members: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, roles/viewer, "roles/*dmin", "roles/iam.*", "roles/secretmanager.secretAccess*", "roles/cloudkms.*Decrypter*", roles/storage.objectViewer, roles/storage.objectUser, "roles/bigquery.data*", "roles/spanner.database*", roles/bigtable.reader, roles/bigtable.user, roles/logging.privateLogViewer, "roles/compute.instanceAdmin*", roles/run.developer, roles/cloudfunctions.developer, roles/deploymentmanager.editor, roles/datastore.owner, roles/container.developer, "roles/compute.os*Login", "roles/cloudbuild.*ditor", roles/dataproc.editor, roles/dataflow.developer, roles/appengine.deployer, roles/writer, roles/reader, "roles/*.serviceAgent", roles/cloudbuild.builds.builder, roles/cloudsql.editor, roles/file.editor, roles/redis.editor]}}, holders: [members], overwrites: "true"}
google_project_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_project_iam_custom_role: {holds: identity, privileges: {permissions: {unsafe: ["iam.*", "resourcemanager.*setIamPolicy", "*.setIamPolicy", "*.actAs", secretmanager.versions.access, "cloudkms.*.useToDecrypt", "cloudkms.*.destroy", resourcemanager.projects.delete, "cloudsql.*.delete", "*.backups.delete", "*.databases.delete", spanner.databases.drop, storage.buckets.delete, bigquery.datasets.delete, secretmanager.secrets.delete]}}, identity: [role_id]}
google_organization_iam_custom_role: {holds: identity, privileges: {permissions: {unsafe: ["iam.*", "resourcemanager.*setIamPolicy", "*.setIamPolicy", "*.actAs", secretmanager.versions.access, "cloudkms.*.useToDecrypt", "cloudkms.*.destroy", resourcemanager.projects.delete, "cloudsql.*.delete", "*.backups.delete", "*.databases.delete", spanner.databases.drop, storage.buckets.delete, bigquery.datasets.delete, secretmanager.secrets.delete]}}, identity: [role_id]}
google_project_iam_audit_config: {holds: nothing, protects: {holds: identity, by: project}, privileges: {audit_log_config.exempted_members: {unsafe: "?*"}}}
google_folder_iam_audit_config: {holds: nothing, protects: {holds: identity, by: folder}, privileges: {audit_log_config.exempted_members: {unsafe: "?*"}}}
google_organization_iam_audit_config: {holds: nothing, protects: {holds: identity, by: org_id}, privileges: {audit_log_config.exempted_members: {unsafe: "?*"}}}
google_org_policy_policy: {holds: nothing, protects: {holds: identity, by: parent}, protections: {spec.rules.enforce: {safe: "TRUE"}}, privileges: {spec.rules.enforce: {unsafe: "FALSE"}, spec.rules.allow_all: {unsafe: "TRUE"}, spec.reset: {unsafe: "true"}}}
google_project_organization_policy: {holds: nothing, protects: {holds: identity, by: project}, protections: {boolean_policy.enforced: {safe: "true"}}, privileges: {boolean_policy.enforced: {unsafe: "false"}, list_policy.allow.all: {unsafe: "true"}, restore_policy.default: {unsafe: "true"}}}
google_folder_organization_policy: {holds: nothing, protects: {holds: identity, by: folder}, protections: {boolean_policy.enforced: {safe: "true"}}, privileges: {boolean_policy.enforced: {unsafe: "false"}, list_policy.allow.all: {unsafe: "true"}, restore_policy.default: {unsafe: "true"}}}
google_organization_policy: {holds: nothing, protects: {holds: identity, by: org_id}, protections: {boolean_policy.enforced: {safe: "true"}}, privileges: {boolean_policy.enforced: {unsafe: "false"}, list_policy.allow.all: {unsafe: "true"}, restore_policy.default: {unsafe: "true"}}}
google_iam_deny_policy:
  holds: nothing
  protects: {holds: identity, by: parent}
  protections: {rules.deny_rule.denied_permissions: {safe: unchanged}, rules.deny_rule.denied_principals: {safe: unchanged}}
  privileges: {rules.deny_rule.exception_principals: {unsafe: "*"}, rules.deny_rule.exception_permissions: {unsafe: "*"}, rules.deny_rule.denial_condition.expression: {unsafe: "*"}}
  disrupts:
    - effect: "everyone but the listed exceptions loses the denied permissions, perhaps even the administrators who would have to fix it"
      when: {rules.deny_rule.denied_principals: "principalSet://goog/public:all"}
      target: parent
      changes: [rules.deny_rule.denied_principals, rules.deny_rule.denied_permissions]
google_privileged_access_manager_entitlement: {holds: identity, privileges: {privileged_access.gcp_iam_access.role_bindings.role: {unsafe: "*"}}, holders: [eligible_users.principals], identity: [entitlement_id]}
google_project_default_service_accounts: {holds: actor, acts: {action: {unsafe: "*"}}, beyond: "true"}
# Who may log in to every machine of the project, and what these run when they start.
google_compute_project_metadata_item: {holds: identity, privileges: {key: {unsafe: [ssh-keys, sshKeys, startup-script]}, value: {unsafe: ["*ssh-rsa *", "*ssh-ed25519 *", "*ecdsa-*"]}}, identity: [key]}
google_compute_project_metadata: {holds: identity, privileges: {metadata.ssh-keys: {unsafe: "?*"}, metadata.sshKeys: {unsafe: "?*"}, metadata.startup-script: {unsafe: "?*"}, metadata.startup-script-url: {unsafe: "?*"}}, overwrites: "true"}
google_os_login_ssh_public_key: {holds: identity, credential: "true"}
google_active_directory_domain: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [domain_name]}
google_active_directory_domain_trust: {holds: identity, privileges: {target_domain_name: {unsafe: "*"}}, identity: [domain, target_domain_name]}
google_cloud_identity_group: {holds: identity, identity: [group_key.id]}
google_cloud_identity_group_membership: {holds: identity, privileges: {roles.name: {unsafe: [OWNER, MANAGER]}}}
google_clouddomains_registration: {holds: data, acts: {dns_settings.custom_dns.name_servers: {unsafe: "*"}}, effect: those name servers answer for the whole domain, standards: {management_settings.preferred_renewal_method: {safe: AUTOMATIC_RENEWAL}, management_settings.transfer_lock_state: {safe: LOCKED}}, identity: [domain_name]}
google_identity_platform_tenant: {holds: data, restore: nothing; a tenant takes its users along}
google_privateca_ca_pool: {holds: keys, identity: [name]}
google_access_context_manager_service_perimeter:
  holds: nothing
  protects: {holds: data, by: parent}
  exposures: {status.ingress_policies.ingress_from.identity_type: {unsafe: ANY_IDENTITY}}
  disrupts:
    - effect: clients outside the perimeter lose access to the restricted services
      to: "?*"
      target: parent
      changes: [status.resources, status.restricted_services]
google_access_context_manager_service_perimeters:
  holds: nothing
  protects: {holds: data, by: parent}
  exposures: {service_perimeters.status.ingress_policies.ingress_from.identity_type: {unsafe: "ANY_*"}}
  overwrites: "true"
  disrupts:
    - effect: all perimeters of that access policy that are not listed here are deleted
      to: "?*"
      target: parent
      changes: [parent]
google_access_context_manager_service_perimeter_resource:
  holds: nothing
  protects: {holds: data, by: resource}
  disrupts:
    - effect: clients outside the perimeter lose access to the restricted services
      target: resource
      changes: [resource]
google_access_context_manager_service_perimeter_ingress_policy: {holds: identity, privileges: {ingress_from.identity_type: {unsafe: "ANY_*"}}}
google_access_context_manager_service_perimeter_egress_policy: {holds: identity, privileges: {egress_from.identity_type: {unsafe: "ANY_*"}}}
google_folder_iam_member: {holds: identity, privileges: {role: {unsafe: "*"}}}
google_folder_iam_binding: {holds: identity, privileges: {role: {unsafe: "*"}}, holders: [members], overwrites: "true"}
google_folder_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_organization_iam_member: {holds: identity, privileges: {role: {unsafe: "*"}}}
google_organization_iam_binding: {holds: identity, privileges: {role: {unsafe: "*"}}, holders: [members], overwrites: "true"}
google_organization_iam_policy: {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
# As in a policy of AWS, a right for one person or a whole domain is asked about: nobody can tell a stranger by the name.
# Whatever else has roles of its own. A binding takes its role from everybody whom it does not name; a policy, each role.
"google_*_iam_member": {holds: identity, privileges: {member: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, "roles/*dmin*", "roles/*Owner", "roles/iam.*"]}}, exposures: {member: {unsafe: [allUsers, allAuthenticatedUsers]}}}
"google_*_iam_binding": {holds: identity, holders: [members], privileges: {members: {unsafe: ["user:*", "domain:*", "group:*@googlegroups.com"]}, role: {unsafe: ["projects/*/roles/*", "organizations/*/roles/*", roles/owner, roles/editor, "roles/*dmin*", "roles/*Owner", "roles/iam.*"]}}, exposures: {members: {unsafe: [allUsers, allAuthenticatedUsers]}}, overwrites: "true"}
"google_*_iam_policy": {holds: identity, privileges: {policy_data: {unsafe: "*"}}, overwrites: "true"}
google_iam_workload_identity_pool: {holds: identity, identity: [workload_identity_pool_id]}
google_iam_workload_identity_pool_provider:
  holds: identity
  # Without a condition everybody comes in who has an account at the issuer, as on a public code host.
  privileges: {attribute_condition: {unsafe: absent}, oidc.issuer_uri: {unsafe: "*"}, oidc.jwks_json: {unsafe: "*"}, saml.idp_metadata_xml: {unsafe: "*"}, aws.account_id: {unsafe: "*"}}
  standards: {attribute_condition: {safe: unchanged}}
  identity: [workload_identity_pool_provider_id]
google_iam_workforce_pool: {holds: identity, identity: [workforce_pool_id]}
google_iam_workforce_pool_provider: {holds: identity, privileges: {oidc.issuer_uri: {unsafe: "*"}, oidc.jwks_json: {unsafe: "*"}, saml.idp_metadata_xml: {unsafe: "*"}}, standards: {attribute_condition: {safe: unchanged}}, identity: [workforce_pool_id, provider_id]}
google_project:
  holds: data
  protections: {deletion_policy: {safe: PREVENT}}
  standards: {billing_account: {safe: present}, org_id: {safe: unchanged}, folder_id: {safe: unchanged}}
  identity: [project_id]
  restore: restoring it within 30 days
  routine: [name]
google_project_service: {holds: nothing, protections: {disable_on_destroy: {safe: "false"}}}
# Without an account that pays, the services of a project stop.
google_billing_project_info: {holds: nothing, protects: {holds: data, by: project}, protections: {billing_account: {safe: present}}}
google_folder: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [display_name], restore: undeleting it within 30 days}
# No plan shows what a template makes, changes or takes away.
google_deployment_manager_deployment:
  holds: data
  protections: {delete_policy: {safe: ABANDON}}
  acts: {target.config.content: {unsafe: "*"}, target.imports.content: {unsafe: "*"}}
  beyond: "true"
  identity: [name]
  restore: nothing; a deployment takes its resources along
google_resource_manager_lien: {holds: nothing, protects: {holds: data, by: parent}}

# network, routing, and what acts by itself
google_compute_network: {holds: network, identity: [name]}
google_compute_subnetwork: {holds: network, identity: [name]}
google_compute_firewall:
  holds: network
  doors:
    - in: allow
      sources: ^source_ranges
      ports: ports
      protocol: protocol
      when: {^direction: [INGRESS, absent], ^disabled: ["false", absent]}
      unless: [^source_tags, ^source_service_accounts]
      to: [target_tags, target_service_accounts]
  standards:
    priority: {safe: unchanged}
    deny: {safe: unchanged}
    source_ranges: {safe: unchanged, when: {deny.protocol: "?*"}}
    destination_ranges: {safe: unchanged, when: {deny.protocol: "?*"}}
    target_tags: {safe: exact, when: {deny.protocol: "?*"}}
    target_service_accounts: {safe: exact, when: {deny.protocol: "?*"}}
  identity: [name]
google_compute_firewall_policy_rule: {holds: network, doors: [{in: match.layer4_configs, sources: ^match.src_ip_ranges, ports: ports, protocol: ip_protocol, when: {^action: [allow, apply_security_profile_group], ^direction: INGRESS, ^disabled: ["false", absent]}, to: [target_service_accounts, target_secure_tags, target_resources]}], identity: [firewall_policy, priority]}
google_compute_network_firewall_policy_rule: {holds: network, doors: [{in: match.layer4_configs, sources: ^match.src_ip_ranges, ports: ports, protocol: ip_protocol, when: {^action: [allow, apply_security_profile_group], ^direction: INGRESS, ^disabled: ["false", absent]}, to: [target_service_accounts, target_secure_tags]}], identity: [firewall_policy, priority]}
google_compute_region_network_firewall_policy_rule: {holds: network, doors: [{in: match.layer4_configs, sources: ^match.src_ip_ranges, ports: ports, protocol: ip_protocol, when: {^action: [allow, apply_security_profile_group], ^direction: INGRESS, ^disabled: ["false", absent]}, to: [target_service_accounts, target_secure_tags]}], identity: [firewall_policy, priority]}
google_compute_firewall_policy_with_rules: {holds: network, doors: [{in: rule, sources: match.src_ip_ranges, ports: match.layer4_config.ports, protocol: match.layer4_config.ip_protocol, when: {action: [allow, apply_security_profile_group], direction: [INGRESS, absent], disabled: ["false", absent]}}], identity: [short_name]}
google_compute_network_firewall_policy_with_rules: {holds: network, doors: [{in: rule, sources: match.src_ip_ranges, ports: match.layer4_config.ports, protocol: match.layer4_config.ip_protocol, when: {action: [allow, apply_security_profile_group], direction: [INGRESS, absent], disabled: ["false", absent]}}], identity: [name]}
google_compute_region_network_firewall_policy_with_rules: {holds: network, doors: [{in: rule, sources: match.src_ip_ranges, ports: match.layer4_config.ports, protocol: match.layer4_config.ip_protocol, when: {action: [allow, apply_security_profile_group], direction: [INGRESS, absent], disabled: ["false", absent]}}], identity: [name]}
google_network_security_address_group: {holds: network, doors: [{sources: items}], identity: [name]}
google_compute_service_attachment: {holds: routing, exposures: {connection_preference: {unsafe: ACCEPT_AUTOMATIC}}, identity: [name]}
google_compute_security_policy: {holds: network, identity: [name]}
google_compute_address: {holds: network, identity: [name]}
google_compute_global_address: {holds: network, identity: [name]}
google_compute_router: {holds: network, identity: [name]}
google_compute_router_nat: {holds: network, identity: [name]}
google_compute_route: {holds: network, identity: [name]}
google_compute_vpn_tunnel: {holds: network, identity: [name]}
google_compute_network_peering: {holds: network, privileges: {peer_network: {unsafe: "*"}}, identity: [name]}
google_compute_ssl_certificate: {holds: keys, replace: new-version, identity: [name], restore: "the key, where somebody still has it"}
google_compute_region_ssl_certificate: {holds: keys, replace: new-version, identity: [name], restore: "the key, where somebody still has it"}
google_compute_forwarding_rule: {holds: routing, exposures: {load_balancing_scheme: {unsafe: [EXTERNAL, EXTERNAL_MANAGED]}}, identity: [name]}
google_compute_global_forwarding_rule: {holds: routing, exposures: {load_balancing_scheme: {unsafe: [EXTERNAL, EXTERNAL_MANAGED]}}, identity: [name]}
google_compute_backend_service: {holds: routing, standards: {security_policy: {safe: present}, iap.enabled: {safe: "true"}}, identity: [name]}
google_compute_url_map: {holds: routing, identity: [name]}
google_compute_managed_ssl_certificate: {holds: routing, identity: [name]}
# As in AWS.
google_dns_managed_zone: {holds: routing, where: {force_destroy: {"true": data}}, protections: {force_destroy: {safe: "false"}}, standards: {dnssec_config.state: {safe: "on"}}, identity: [name], restore: "writing its records again, and its new name servers into the domain"}
google_dns_record_set: {holds: routing, identity: [managed_zone, name, type]}
google_pubsub_topic: {holds: data, backups: {message_retention_duration: {safe: increasing, floor: 600}}, identity: [name], restore: "nothing; only those who sent the messages can send them again"}
google_pubsub_subscription:
  holds: data
  backups: {message_retention_duration: {safe: increasing, floor: 600}}
  acts: {expiration_policy.ttl: {unsafe: "*s"}}
  effect: the subscription is deleted with its messages after that long without activity
  exposures: {push_config.push_endpoint: {unsafe: "?*"}}
  filled: [expiration_policy]
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  expires: [{after: expiration_policy.ttl}]
  routine: [ack_deadline_seconds, dead_letter_policy, enable_exactly_once_delivery, retry_policy]
google_pubsub_lite_topic: {holds: data, backups: {retention_config.per_partition_bytes: {safe: increasing, floor: 1}, retention_config.period: {safe: increasing, floor: 1, absent: forever}}, identity: [name], restore: "nothing; only those who sent the messages can send them again"}
google_managed_kafka_cluster:
  holds: data
  identity: [cluster_id]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [capacity_config, rebalance_config]
# How long it keeps messages stands in `configs`, under names with dots: so any other value there is asked about.
google_managed_kafka_topic:
  holds: data
  standards: {configs: {safe: unchanged}}
  acts: {configs: {unsafe: "*"}}
  effect: the topic may delete messages sooner; compare its retention and cleanup settings
  identity: [cluster, topic_id]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [partition_count]
google_managed_kafka_acl: {holds: identity, privileges: {acl_entries.principal: {unsafe: "User:?"}, acl_entries.operation: {unsafe: [ALL, DELETE, ALTER]}}, identity: [cluster, acl_id]}
google_cloud_tasks_queue:
  holds: data
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [rate_limits, stackdriver_logging_config]
google_logging_project_sink: {holds: actor, standards: {disabled: {safe: "false"}, filter: {safe: unchanged}, destination: {safe: unchanged}}, acts: {exclusions.filter: {unsafe: "*"}}, effect: matching log entries no longer reach the destination, identity: [name]}
google_logging_folder_sink: {holds: actor, standards: {disabled: {safe: "false"}, filter: {safe: unchanged}, destination: {safe: unchanged}}, acts: {exclusions.filter: {unsafe: "*"}}, effect: matching log entries no longer reach the destination, identity: [name]}
google_logging_organization_sink: {holds: actor, standards: {disabled: {safe: "false"}, filter: {safe: unchanged}, destination: {safe: unchanged}}, acts: {exclusions.filter: {unsafe: "*"}}, effect: matching log entries no longer reach the destination, identity: [name]}
google_logging_billing_account_sink: {holds: actor, standards: {disabled: {safe: "false"}, filter: {safe: unchanged}, destination: {safe: unchanged}}, acts: {exclusions.filter: {unsafe: "*"}}, effect: matching log entries no longer reach the destination, identity: [name]}
google_logging_project_bucket_config:
  holds: data
  backups: {retention_days: {safe: increasing, floor: 1}}
  identity: [bucket_id]
  restore: undeleting it within 7 days
  locks:
    - effect: "nobody can ever change the retention period, or delete the bucket while it has logs"
      changes: [locked]
google_logging_folder_bucket_config: {holds: data, backups: {retention_days: {safe: increasing, floor: 1}}, identity: [bucket_id], restore: undeleting it within 7 days}
google_logging_organization_bucket_config: {holds: data, backups: {retention_days: {safe: increasing, floor: 1}}, identity: [bucket_id], restore: undeleting it within 7 days}
google_logging_billing_account_bucket_config: {holds: data, backups: {retention_days: {safe: increasing, floor: 1}}, identity: [bucket_id], restore: undeleting it within 7 days}
google_logging_project_exclusion: {holds: actor, acts: {filter: {unsafe: "*"}}, effect: matching log entries are no longer stored, beyond: "true", identity: [name]}
google_logging_folder_exclusion: {holds: actor, acts: {filter: {unsafe: "*"}}, effect: matching log entries are no longer stored, beyond: "true", identity: [name]}
google_logging_organization_exclusion: {holds: actor, acts: {filter: {unsafe: "*"}}, effect: matching log entries are no longer stored, beyond: "true", identity: [name]}
google_logging_billing_account_exclusion: {holds: actor, acts: {filter: {unsafe: "*"}}, effect: matching log entries are no longer stored, beyond: "true", identity: [name]}
google_monitoring_alert_policy: {holds: actor, protections: {enabled: {safe: "true"}}}
google_cloud_scheduler_job: {holds: actor, standards: {paused: {safe: "false"}}, acts: {schedule: {unsafe: "*"}, http_target.uri: {unsafe: "*"}, http_target.http_method: {unsafe: "*"}, http_target.body: {unsafe: "*"}, pubsub_target.topic_name: {unsafe: "*"}, pubsub_target.data: {unsafe: "*"}}, effect: "the target is called on this schedule, and can change or delete resources", identity: [name]}
google_cloudbuild_trigger: {holds: actor, standards: {approval_config.approval_required: {safe: "true"}}, identity: [name]}
google_workflows_workflow: {holds: actor, identity: [name]}
google_dataflow_job: {holds: actor, acts: {template_gcs_path: {unsafe: "*"}}, beyond: "true", identity: [name]}
google_data_pipeline_pipeline: {holds: actor, acts: {schedule_info.schedule: {unsafe: "*"}}, effect: the pipeline runs on that schedule, identity: [name]}
google_dataproc_job: {holds: actor, replace: new-version, acts: {placement.cluster_name: {unsafe: "*"}}, beyond: "true"}
google_dataproc_batch: {holds: actor, replace: new-version, acts: {pyspark_batch.main_python_file_uri: {unsafe: "*"}, spark_batch.main_jar_file_uri: {unsafe: "*"}, spark_batch.main_class: {unsafe: "*"}, spark_r_batch.main_r_file_uri: {unsafe: "*"}, spark_sql_batch.query_file_uri: {unsafe: "*"}}, beyond: "true"}
google_colab_notebook_execution: {holds: actor, replace: new-version, acts: {gcs_output_uri: {unsafe: "*"}}, beyond: "true"}
google_colab_schedule: {holds: actor, acts: {cron: {unsafe: "*"}, create_notebook_execution_job_request.notebook_execution_job.gcs_notebook_source.uri: {unsafe: "*"}}, effect: the notebook runs on that schedule, identity: [display_name]}
# These run programs on every machine that they choose.
google_os_config_patch_deployment: {holds: actor, acts: {patch_deployment_id: {unsafe: "*"}}, beyond: "true", identity: [patch_deployment_id]}
google_os_config_os_policy_assignment: {holds: actor, acts: {os_policies.resource_groups: {unsafe: "*"}}, beyond: "true", identity: [name]}
"google_os_config_v2_policy_orchestrator*": {holds: actor, acts: {orchestrated_resource.os_policy_assignment_v1_payload: {unsafe: "*"}}, beyond: "true", identity: [policy_orchestrator_id]}

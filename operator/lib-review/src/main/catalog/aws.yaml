# yaml-language-server: $schema=schema.json
# What AWS resource types hold, which attributes protect them, who can reach them, and how they could come back.
# Sources: documentation of the hashicorp/aws provider 5.x and of the services themselves, and the schemas of 5.100 and 6.46.
# A test compares the names of all attributes with that provider's own schema.

# databases
aws_db_instance:
  holds: data
  serves: [replicate_source_db, snapshot_identifier, s3_import.bucket_name, restore_to_point_in_time.source_db_instance_identifier, restore_to_point_in_time.source_dbi_resource_id, restore_to_point_in_time.source_db_instance_automated_backups_arn]
  protections: {deletion_protection: {safe: "true"}, storage_encrypted: {safe: "true"}}
  standards: {multi_az: {safe: "true"}}
  backups:
    skip_final_snapshot: {safe: "false"}
    delete_automated_backups: {safe: "false"}
    backup_retention_period: {safe: increasing, floor: 1}
    replicate_source_db: {safe: present}
  exposures: {publicly_accessible: {unsafe: "true"}}
  identity: [identifier]
  restore: a snapshot or a point in time, into a new instance; note engine version and parameter group
  routine: [
    allocated_storage, allow_major_version_upgrade, apply_immediately, auto_minor_version_upgrade, backup_window, blue_green_update,
    ca_cert_identifier, copy_tags_to_snapshot, database_insights_mode, dedicated_log_volume, enabled_cloudwatch_logs_exports,
    engine_lifecycle_support, engine_version, final_snapshot_identifier, iam_database_authentication_enabled, instance_class, iops,
    maintenance_window, manage_master_user_password, max_allocated_storage, monitoring_interval, monitoring_role_arn, option_group_name,
    parameter_group_name, password, password_wo_version, performance_insights_enabled, performance_insights_retention_period,
    storage_throughput, storage_type, vpc_security_group_ids]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [instance_class, engine_version, port]
    - effect: the new parameters take effect only after a restart
      changes: [parameter_group_name]
    - effect: "some engines restart, and clients must trust the new certificate authority"
      changes: [ca_cert_identifier]
aws_rds_cluster:
  holds: data
  serves: [replication_source_identifier, global_cluster_identifier, snapshot_identifier, s3_import.bucket_name, restore_to_point_in_time.source_cluster_identifier, restore_to_point_in_time.source_cluster_resource_id]
  protections: {deletion_protection: {safe: "true"}, storage_encrypted: {safe: "true"}}
  backups:
    skip_final_snapshot: {safe: "false"}
    delete_automated_backups: {safe: "false"}
    backup_retention_period: {safe: increasing, floor: 1}
    backtrack_window: {safe: increasing, floor: 1}
    global_cluster_identifier: {safe: present}
    replication_source_identifier: {safe: present}
  identity: [cluster_identifier]
  restore: a cluster snapshot or a point in time, into a new cluster
  routine: [
    allocated_storage, allow_major_version_upgrade, apply_immediately, ca_certificate_identifier, copy_tags_to_snapshot,
    database_insights_mode, db_cluster_instance_class, db_cluster_parameter_group_name, db_instance_parameter_group_name,
    enabled_cloudwatch_logs_exports, engine_lifecycle_support, engine_version, final_snapshot_identifier,
    iam_database_authentication_enabled, iops, manage_master_user_password, master_password, master_password_wo_version,
    monitoring_interval, monitoring_role_arn, performance_insights_enabled, performance_insights_retention_period, preferred_backup_window,
    preferred_maintenance_window, scaling_configuration, serverlessv2_scaling_configuration, storage_type, vpc_security_group_ids]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [db_cluster_instance_class, engine_version, port]
aws_rds_global_cluster:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  identity: [global_cluster_identifier]
  restore: a cluster snapshot
  routine: [engine_version]
aws_rds_cluster_instance:
  holds: compute
  exposures: {publicly_accessible: {unsafe: "true"}}
  identity: [identifier]
  routine: [
    apply_immediately, auto_minor_version_upgrade, ca_cert_identifier, db_parameter_group_name, engine_version, instance_class,
    monitoring_interval, monitoring_role_arn, performance_insights_enabled, preferred_maintenance_window, promotion_tier]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [instance_class]
    - effect: "some engines restart, and clients must trust the new certificate authority"
      changes: [ca_cert_identifier]
aws_rds_shard_group: {holds: compute, exposures: {publicly_accessible: {unsafe: "true"}}, identity: [db_shard_group_identifier]}
aws_rds_instance_state: {holds: nothing, acts: {state: {unsafe: stopped}}, effect: "the database stops, and its clients lose their connections", beyond: "true", identity: [identifier]}
aws_db_snapshot: {holds: data, exposures: {shared_accounts: {unsafe: "*"}}, identity: [db_snapshot_identifier], restore: "a copy of it in another region or account"}
aws_db_cluster_snapshot: {holds: data, exposures: {shared_accounts: {unsafe: "*"}}, identity: [db_cluster_snapshot_identifier], restore: "a copy of it in another region or account"}
aws_rds_cluster_snapshot_copy: {holds: data, exposures: {shared_accounts: {unsafe: "*"}}, identity: [target_db_cluster_snapshot_identifier], restore: "nothing; a copy that is deleted is gone"}
aws_rds_export_task: {holds: nothing, exposures: {s3_bucket_name: {unsafe: "*"}}}
aws_db_snapshot_copy: {holds: data, exposures: {shared_accounts: {unsafe: "*"}}, identity: [target_db_snapshot_identifier], restore: "nothing; a copy that is deleted is gone"}
aws_db_instance_automated_backups_replication: {holds: nothing, protects: {holds: data, by: source_db_instance_arn}, backups: {retention_period: {safe: increasing, floor: 1}}}
aws_db_proxy: {holds: routing, serves: [auth.secret_arn], standards: {require_tls: {safe: "true"}}, identity: [name]}
aws_db_proxy_endpoint: {holds: routing, serves: [db_proxy_name]}
aws_db_subnet_group: {holds: nothing, identity: [name]}
aws_db_parameter_group: {holds: nothing, standards: {parameter: {safe: "with rds.force_ssl=1, require_secure_transport=ON"}}, identity: [name]}
aws_rds_cluster_parameter_group: {holds: nothing, standards: {parameter: {safe: "with rds.force_ssl=1, require_secure_transport=ON, server_audit_logging=1"}}, identity: [name]}
aws_db_option_group: {holds: nothing, identity: [name]}
aws_docdb_cluster:
  holds: data
  serves: [global_cluster_identifier, snapshot_identifier, restore_to_point_in_time.source_cluster_identifier]
  protections: {deletion_protection: {safe: "true"}, storage_encrypted: {safe: "true"}}
  backups: {skip_final_snapshot: {safe: "false"}, backup_retention_period: {safe: increasing, floor: 1}}
  identity: [cluster_identifier]
  restore: a cluster snapshot
  routine: [
    allow_major_version_upgrade, apply_immediately, db_cluster_parameter_group_name, enabled_cloudwatch_logs_exports, engine_version,
    final_snapshot_identifier, manage_master_user_password, master_password, master_password_wo_version, preferred_backup_window,
    preferred_maintenance_window, serverless_v2_scaling_configuration, storage_type, vpc_security_group_ids]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [engine_version]
aws_docdb_cluster_snapshot: {holds: data, identity: [db_cluster_snapshot_identifier], restore: "nothing; a copy that is deleted is gone"}
aws_docdb_global_cluster:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  identity: [global_cluster_identifier]
  restore: a cluster snapshot
  routine: [engine_version]
aws_docdb_cluster_instance:
  holds: compute
  identity: [identifier]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [instance_class]
aws_docdbelastic_cluster: {holds: data, backups: {backup_retention_period: {safe: increasing, floor: 1}}, identity: [name], restore: a snapshot}
aws_neptune_cluster:
  holds: data
  serves: [replication_source_identifier, global_cluster_identifier, snapshot_identifier]
  protections: {deletion_protection: {safe: "true"}, storage_encrypted: {safe: "true"}}
  backups: {skip_final_snapshot: {safe: "false"}, backup_retention_period: {safe: increasing, floor: 1}}
  identity: [cluster_identifier]
  restore: a cluster snapshot
  routine: [
    allow_major_version_upgrade, apply_immediately, copy_tags_to_snapshot, enable_cloudwatch_logs_exports, engine_version,
    final_snapshot_identifier, neptune_cluster_parameter_group_name, neptune_instance_parameter_group_name, preferred_backup_window,
    preferred_maintenance_window, serverless_v2_scaling_configuration, storage_type, vpc_security_group_ids]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [engine_version]
aws_neptune_cluster_snapshot: {holds: data, identity: [db_cluster_snapshot_identifier], restore: "nothing; a copy that is deleted is gone"}
aws_neptune_global_cluster:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  identity: [global_cluster_identifier]
  restore: a cluster snapshot
  routine: [engine_version]
aws_neptunegraph_graph: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [graph_name], restore: a snapshot}
aws_neptune_cluster_instance:
  holds: compute
  exposures: {publicly_accessible: {unsafe: "true"}}
  identity: [identifier]
  notes:
    - effect: "the database restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [instance_class]
aws_redshift_cluster:
  holds: data
  serves: [snapshot_identifier, snapshot_arn]
  protections: {encrypted: {safe: "true"}}
  backups: {skip_final_snapshot: {safe: "false"}, automated_snapshot_retention_period: {safe: increasing, floor: 1}}
  exposures: {publicly_accessible: {unsafe: "true"}}
  acts: {kms_key_id: {unsafe: "*", effect: "the cluster is encrypted again, and whoever controls that key can make its data unreadable"}, manual_snapshot_retention_period: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: new manual snapshots are deleted after that many days
  identity: [cluster_identifier]
  restore: a cluster snapshot
  expires:
    - {after: manual_snapshot_retention_period}
  routine: [
    allow_version_upgrade, apply_immediately, cluster_parameter_group_name, cluster_type, cluster_version, final_snapshot_identifier,
    maintenance_track_name, manage_master_password, master_password, master_password_wo_version, multi_az, node_type, number_of_nodes,
    preferred_maintenance_window, vpc_security_group_ids]
  notes:
    - effect: "the cluster restarts, and cannot be written to during the resize"
      changes: [node_type, number_of_nodes]
aws_redshift_endpoint_access: {holds: routing, serves: [cluster_identifier]}
aws_redshift_cluster_snapshot: {holds: data, acts: {manual_snapshot_retention_period: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: the snapshot is deleted after that many days, identity: [snapshot_identifier], restore: "nothing; a copy that is deleted is gone", expires: [{after: manual_snapshot_retention_period}]}
aws_redshift_snapshot_copy: {holds: nothing, protects: {holds: data, by: cluster_identifier}, backups: {retention_period: {safe: increasing, floor: 1}}}
aws_redshift_data_share_authorization: {holds: identity, exposures: {consumer_identifier: {unsafe: "*"}}}
aws_redshiftdata_statement: {holds: actor, acts: {sql: {unsafe: "*"}}, beyond: "true", configures: cluster_identifier}
aws_redshiftserverless_snapshot: {holds: data, acts: {retention_period: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: the snapshot is deleted after that many days, identity: [snapshot_name], restore: "nothing; a copy that is deleted is gone", expires: [{after: retention_period}]}
aws_redshiftserverless_namespace:
  holds: data
  identity: [namespace_name]
  restore: a snapshot or recovery point
  routine: [admin_user_password, admin_user_password_wo_version, log_exports, manage_admin_password]
aws_redshiftserverless_workgroup: {holds: compute, exposures: {publicly_accessible: {unsafe: "true"}}, identity: [workgroup_name]}
aws_dynamodb_table:
  holds: data
  protections: {deletion_protection_enabled: {safe: "true"}}
  backups: {point_in_time_recovery.enabled: {safe: "true"}, point_in_time_recovery.recovery_period_in_days: {safe: increasing, floor: 1}, replica.region_name: {safe: unchanged}}
  # Whoever owns the key can take the data away from now on.
  acts: {ttl.enabled: {unsafe: "true"}, server_side_encryption.kms_key_arn: {unsafe: "*", effect: whoever controls that key can make the table unreadable}}
  effect: items are deleted once the time in their TTL attribute has passed
  filled: [ttl, point_in_time_recovery, server_side_encryption, server_side_encryption.kms_key_arn]
  identity: [name]
  restore: point in time recovery or an on-demand backup, into a new table
  expires:
    - {in: ttl, when: {enabled: "true"}, only: attribute_name}
    - {in: TimeToLiveSpecification, when: {Enabled: "true"}, only: AttributeName}
  routine: [
    attribute, billing_mode, global_secondary_index, on_demand_throughput, read_capacity, stream_enabled, table_class, warm_throughput,
    write_capacity]
  hardening:
    server_side_encryption.enabled: {safe: "true"}
aws_dynamodb_global_table: {holds: data, identity: [name], restore: "another replica, or a backup"}
aws_dynamodb_table_replica: {holds: data, protections: {deletion_protection_enabled: {safe: "true"}}, backups: {point_in_time_recovery: {safe: "true"}}, restore: "another replica, or a backup"}
aws_dynamodb_table_item: {holds: data, restore: "a point in time or a backup of its table, into a new table"}
aws_dynamodb_table_export: {holds: nothing, exposures: {s3_bucket: {unsafe: "*"}}}
aws_dynamodb_resource_policy: {holds: identity, policies: [policy]}
aws_elasticache_replication_group:
  holds: data
  serves: [global_replication_group_id, snapshot_name, snapshot_arns]
  protections: {at_rest_encryption_enabled: {safe: "true"}}
  standards: {transit_encryption_enabled: {safe: "true"}, transit_encryption_mode: {safe: required}, automatic_failover_enabled: {safe: "true"}, auth_token: {safe: present}}
  backups: {snapshot_retention_limit: {safe: increasing, floor: 1}, final_snapshot_identifier: {safe: present}}
  identity: [replication_group_id]
  restore: a snapshot
  routine: [
    apply_immediately, auth_token, auth_token_update_strategy, auto_minor_version_upgrade, engine, engine_version,
    final_snapshot_identifier, log_delivery_configuration, maintenance_window, multi_az_enabled, node_type, notification_topic_arn,
    num_cache_clusters, num_node_groups, parameter_group_name, replicas_per_node_group, security_group_ids, snapshot_window]
  notes:
    - effect: "the nodes restart or are exchanged, and clients lose their connections"
      changes: [node_type, engine_version]
aws_elasticache_cluster:
  holds: data
  serves: [snapshot_name, snapshot_arns]
  backups: {snapshot_retention_limit: {safe: increasing, floor: 1}, final_snapshot_identifier: {safe: present}}
  identity: [cluster_id]
  restore: a snapshot
  routine: [
    apply_immediately, auto_minor_version_upgrade, engine, engine_version, final_snapshot_identifier, log_delivery_configuration,
    maintenance_window, node_type, notification_topic_arn, num_cache_nodes, parameter_group_name, security_group_ids, snapshot_window]
  notes:
    - effect: "the nodes restart or are exchanged, and clients lose their connections"
      changes: [node_type, engine_version]
aws_elasticache_serverless_cache:
  holds: data
  serves: [snapshot_arns_to_restore]
  backups: {snapshot_retention_limit: {safe: increasing, floor: 1}}
  identity: [name]
  restore: a snapshot
  routine: [cache_usage_limits, daily_snapshot_time, engine, major_engine_version, security_group_ids]
aws_elasticache_subnet_group: {holds: nothing, identity: [name]}
aws_elasticache_parameter_group: {holds: nothing, standards: {parameter: {safe: "with maxmemory-policy=noeviction"}}, identity: [name]}
aws_memorydb_cluster:
  holds: data
  serves: [snapshot_name, snapshot_arns]
  standards: {acl_name: {safe: not open-access}}
  backups: {snapshot_retention_limit: {safe: increasing, floor: 1}, final_snapshot_name: {safe: present}}
  identity: [name]
  restore: a snapshot
  routine: [
    engine, engine_version, final_snapshot_name, maintenance_window, node_type, num_replicas_per_shard, num_shards, parameter_group_name,
    security_group_ids, snapshot_window, sns_topic_arn]
  notes:
    - effect: "the nodes restart or are exchanged, and clients lose their connections"
      changes: [node_type, engine_version]
aws_memorydb_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
aws_opensearch_vpc_endpoint: {holds: routing, serves: [domain_arn]}
aws_opensearch_domain:
  holds: data
  standards: {domain_endpoint_options.enforce_https: {safe: "true"}}
  policies: [access_policies]
  identity: [domain_name]
  restore: a manual snapshot
  routine: [
    auto_tune_options, cluster_config.dedicated_master_count, cluster_config.dedicated_master_enabled, cluster_config.dedicated_master_type,
    cluster_config.instance_count, cluster_config.instance_type, cluster_config.warm_count, cluster_config.warm_type,
    cluster_config.zone_awareness_config, cluster_config.zone_awareness_enabled, ebs_options.iops, ebs_options.throughput,
    ebs_options.volume_size, ebs_options.volume_type, engine_version, log_publishing_options, off_peak_window_options, snapshot_options,
    software_update_options, vpc_options.security_group_ids]
  hardening:
    domain_endpoint_options.tls_security_policy: {safe: Policy-Min-TLS-1-0-2019-07 < Policy-Min-TLS-1-2-2019-07 < Policy-Min-TLS-1-2-PFS-2023-10 < Policy-Min-TLS-1-2-RFC9151-FIPS-2024-08}
    node_to_node_encryption.enabled: {safe: "true"}
aws_opensearch_domain_policy: {holds: identity, policies: [access_policies], identity: [domain_name]}
aws_opensearchserverless_collection: {holds: data, identity: [name], restore: "indexing its documents again, from where they came"}
aws_opensearchserverless_lifecycle_policy: {holds: nothing, acts: {policy: {unsafe: "*"}}, effect: documents that are older than the policy allows are deleted, identity: [name]}
aws_cloudsearch_domain: {holds: data, identity: [name], restore: "indexing its documents again, from where they came"}
aws_elasticsearch_domain:
  holds: data
  standards: {domain_endpoint_options.enforce_https: {safe: "true"}}
  policies: [access_policies]
  identity: [domain_name]
  restore: a manual snapshot
  routine: [
    auto_tune_options, cluster_config.dedicated_master_count, cluster_config.dedicated_master_enabled, cluster_config.dedicated_master_type,
    cluster_config.instance_count, cluster_config.instance_type, cluster_config.warm_count, cluster_config.warm_type,
    cluster_config.zone_awareness_config, cluster_config.zone_awareness_enabled, ebs_options.iops, ebs_options.throughput,
    ebs_options.volume_size, ebs_options.volume_type, elasticsearch_version, log_publishing_options, snapshot_options,
    vpc_options.security_group_ids]
  hardening:
    domain_endpoint_options.tls_security_policy: {safe: Policy-Min-TLS-1-0-2019-07 < Policy-Min-TLS-1-2-2019-07 < Policy-Min-TLS-1-2-PFS-2023-10 < Policy-Min-TLS-1-2-RFC9151-FIPS-2024-08}
    node_to_node_encryption.enabled: {safe: "true"}
aws_elasticsearch_domain_policy: {holds: identity, policies: [access_policies], identity: [domain_name]}
aws_keyspaces_keyspace: {holds: data, identity: [name]}
aws_keyspaces_table:
  holds: data
  acts: {default_time_to_live: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: new rows are deleted after that many seconds
  backups: {point_in_time_recovery.status: {safe: ENABLED}}
  identity: [keyspace_name, table_name]
  restore: "a point in time within 35 days, where that was on"
  expires: [{after: default_time_to_live}, {after: DefaultTimeToLive}]
  routine: [capacity_specification]
aws_timestreamwrite_database: {holds: data, identity: [database_name], restore: a backup that lies outside of it}
aws_timestreamwrite_table: {holds: data, backups: {retention_properties.magnetic_store_retention_period_in_days: {safe: increasing, floor: 1}}, identity: [database_name, table_name], restore: "a backup that lies outside of it"}
aws_timestreaminfluxdb_db_instance: {holds: data, exposures: {publicly_accessible: {unsafe: "true"}}, identity: [name], restore: a backup that lies outside of it}
aws_timestreaminfluxdb_db_cluster: {holds: data, exposures: {publicly_accessible: {unsafe: "true"}}, identity: [name], restore: a backup that lies outside of it}
aws_odb_cloud_vm_cluster: {holds: data, identity: [display_name], restore: a backup that lies outside of it}
aws_odb_cloud_autonomous_vm_cluster: {holds: data, identity: [display_name], restore: a backup that lies outside of it}
aws_odb_cloud_exadata_infrastructure: {holds: data, identity: [display_name], restore: a backup that lies outside of it}
aws_finspace_kx_environment: {holds: data, identity: [name]}
aws_finspace_kx_database: {holds: data, identity: [environment_id, name]}
aws_finspace_kx_volume: {holds: data, identity: [environment_id, name]}
aws_dsql_cluster: {holds: data, protections: {deletion_protection_enabled: {safe: "true"}}, restore: "a backup that lies outside of it"}
aws_simpledb_domain: {holds: data, identity: [name], restore: an export that was made before}
aws_qldb_ledger: {holds: data, protections: {deletion_protection: {safe: "true"}}, identity: [name], restore: an export that was made before}
aws_dms_replication_instance: {holds: compute, exposures: {publicly_accessible: {unsafe: "true"}}, identity: [replication_instance_id]}
aws_dms_replication_task: {holds: actor, identity: [replication_task_id]}
# It says where a database is and how to log in there; both stay.
aws_dms_endpoint: {holds: routing, identity: [endpoint_id]}

# objects, files and disks
aws_s3_bucket:
  holds: data
  protections: {force_destroy: {safe: "false"}, versioning.enabled: {safe: "true"}}
  exposures: {acl: {unsafe: [public-read, public-read-write, authenticated-read]}, replication_configuration.rules.destination.bucket: {unsafe: "*"}, grant.uri: {unsafe: ["*/AllUsers", "*/AuthenticatedUsers"]}}
  policies: [policy]
  acts: {lifecycle_rule.expiration.days: {unsafe: "*"}, lifecycle_rule.expiration.date: {unsafe: "*"}, lifecycle_rule.noncurrent_version_expiration.days: {unsafe: "*", effect: old versions of objects are deleted after that many days}}
  effect: "matching objects are deleted when they expire, including those that exist today"
  filled: [lifecycle_rule, versioning, replication_configuration, grant]
  identity: [bucket]
  restore: nothing but a replica or a backup; a bucket's name may be taken by others
  expires:
    - in: lifecycle_rule
      when: {enabled: "true"}
      after: [expiration.days, expiration.date]
      versions: noncurrent_version_expiration.days
      prefix: prefix
      only: tags
    - in: LifecycleConfiguration.Rules
      when: {Status: Enabled}
      after: [ExpirationInDays, ExpirationDate]
      versions: [NoncurrentVersionExpiration.NoncurrentDays, NoncurrentVersionExpirationInDays]
      least: [ObjectSizeGreaterThan, NoncurrentVersionExpiration.NewerNoncurrentVersions]
      prefix: Prefix
      only: [TagFilters, ObjectSizeLessThan]
  routine: [
    acceleration_status, cors_rule, lifecycle_rule.abort_incomplete_multipart_upload_days,
    lifecycle_rule.expiration.expired_object_delete_marker, lifecycle_rule.id, lifecycle_rule.noncurrent_version_transition,
    lifecycle_rule.transition, logging]
  locks:
    - effect: "nobody, not even the root user, can delete a new object before its retention period ends"
      when: {object_lock_configuration.rule.default_retention.mode: COMPLIANCE}
      changes: [
        object_lock_configuration.rule.default_retention.mode, object_lock_configuration.rule.default_retention.days,
        object_lock_configuration.rule.default_retention.years]
aws_s3_directory_bucket: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [bucket], restore: "a copy of its objects elsewhere"}
aws_s3tables_table_bucket: {holds: data, identity: [name], restore: a copy of its objects elsewhere}
aws_s3tables_namespace: {holds: data, identity: [namespace], restore: a copy of its objects elsewhere}
aws_s3tables_table: {holds: data, identity: [name], restore: a copy of its objects elsewhere}
aws_s3tables_table_bucket_replication: {holds: nothing, protects: {holds: data, by: table_bucket_arn}, exposures: {rule.destination.destination_table_bucket_arn: {unsafe: "*"}}}
aws_s3tables_table_replication: {holds: nothing, protects: {holds: data, by: table_arn}, exposures: {rule.destination.destination_table_bucket_arn: {unsafe: "*"}}}
aws_s3vectors_vector_bucket: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [vector_bucket_name], restore: "writing its vectors again, from what they were made of"}
aws_s3vectors_index: {holds: data, identity: [vector_bucket_name, index_name], restore: "writing its vectors again, from what they were made of"}
aws_s3control_bucket: {holds: data, identity: [bucket], restore: a copy of its objects elsewhere}
aws_s3control_bucket_lifecycle_configuration: {holds: nothing, acts: {rule.expiration.days: {unsafe: "*"}, rule.expiration.date: {unsafe: "*"}}, effect: "matching objects are deleted when they expire, including those that exist today", identity: [bucket], configures: bucket, expires: [{in: rule, when: {status: [Enabled, absent]}, after: [expiration.days, expiration.date], prefix: filter.prefix, only: filter.tags}]}
aws_media_store_container: {holds: data, identity: [name], restore: a copy of its objects elsewhere}
# The next release under a new name is an everyday change, and one that is deleted is a loss.
aws_s3_object:
  holds: data
  replace: new-version
  overwrites: "true"
  exposures: {acl: {unsafe: [public-read, public-read-write, authenticated-read]}}
  identity: [bucket, key]
  restore: "a copy elsewhere; the provider deletes its earlier versions with it"
  routine: [
    cache_control, content, content_base64, content_disposition, content_encoding, content_language, content_type, etag, metadata, source,
    source_hash, version_id]
  locks:
    - effect: "nobody, not even the root user, can delete this version before that date"
      when: {object_lock_mode: COMPLIANCE}
      changes: [object_lock_mode, object_lock_retain_until_date]
aws_s3_bucket_object:
  holds: data
  replace: new-version
  overwrites: "true"
  exposures: {acl: {unsafe: [public-read, public-read-write, authenticated-read]}}
  identity: [bucket, key]
  restore: "an earlier version, where its bucket keeps versions"
  routine: [
    cache_control, content, content_base64, content_disposition, content_encoding, content_language, content_type, etag, metadata, source,
    source_hash, version_id]
  locks:
    - effect: "nobody, not even the root user, can delete this version before that date"
      when: {object_lock_mode: COMPLIANCE}
      changes: [object_lock_mode, object_lock_retain_until_date]
aws_s3_object_copy: {holds: data, replace: new-version, overwrites: "true", exposures: {acl: {unsafe: [public-read, public-read-write, authenticated-read]}}, identity: [bucket, key], restore: "copying its source again, where that is still there"}
aws_s3_bucket_acl:
  holds: nothing
  exposures: {acl: {unsafe: [public-read, public-read-write, authenticated-read]}, access_control_policy.grant.grantee.uri: {unsafe: ["*/AllUsers", "*/AuthenticatedUsers"]}}
  filled: [access_control_policy]
  identity: [bucket]
aws_s3_bucket_policy: {holds: identity, policies: [policy], identity: [bucket]}
aws_s3_bucket_lifecycle_configuration:
  holds: nothing
  acts:
    rule.expiration.days: {unsafe: "*"}
    rule.expiration.date: {unsafe: "*"}
    rule.noncurrent_version_expiration.noncurrent_days: {unsafe: "*", effect: old versions of objects are deleted after that many days}
    # from there nothing is read before it was restored, which takes hours
    rule.transition.storage_class: {unsafe: [GLACIER, DEEP_ARCHIVE], effect: "matching objects are archived, and must be restored before anyone can read them"}
  effect: "matching objects are deleted when they expire, including those that exist today"
  identity: [bucket]
  configures: bucket
  expires:
    - in: rule
      when: {status: Enabled}
      after: [expiration.days, expiration.date]
      versions: noncurrent_version_expiration.noncurrent_days
      least: [filter.object_size_greater_than, filter.and.object_size_greater_than, noncurrent_version_expiration.newer_noncurrent_versions]
      prefix: [prefix, filter.prefix, filter.and.prefix]
      only: [filter.tag, filter.and.tags, filter.object_size_less_than, filter.and.object_size_less_than]
  routine: [
    rule.abort_incomplete_multipart_upload, rule.expiration.expired_object_delete_marker, rule.id, rule.noncurrent_version_transition,
    rule.transition, transition_default_minimum_object_size]
aws_s3_bucket_versioning:
  holds: nothing
  protects: {holds: data, by: bucket, resets: "true"}
  protections: {versioning_configuration.status: {safe: Enabled}, versioning_configuration.mfa_delete: {safe: Enabled}}
  filled: [versioning_configuration.mfa_delete]
aws_s3_bucket_object_lock_configuration:
  holds: nothing
  protects: {holds: data, by: bucket}
  protections:
    object_lock_enabled: {safe: Enabled}
    rule.default_retention.mode: {safe: COMPLIANCE}
    rule.default_retention.days: {safe: increasing, floor: 1}
    rule.default_retention.years: {safe: increasing, floor: 1}
  locks:
    - effect: "nobody, not even the root user, can delete a new object before its retention period ends"
      when: {rule.default_retention.mode: COMPLIANCE}
      target: bucket
      changes: [rule.default_retention.mode, rule.default_retention.days, rule.default_retention.years]
aws_s3_bucket_public_access_block:
  holds: nothing
  protects: {holds: data, by: bucket, resets: "true"}
  protections:
    block_public_acls: {safe: "true"}
    block_public_policy: {safe: "true"}
    ignore_public_acls: {safe: "true"}
    restrict_public_buckets: {safe: "true"}
  notes:
    - effect: anyone who relies on public access to the bucket loses it
      to: "true"
      target: bucket
      changes: [ignore_public_acls, restrict_public_buckets]
aws_s3_account_public_access_block: {holds: nothing, protects: {holds: data, by: account_id, resets: "true"}, protections: {block_public_acls: {safe: "true"}, block_public_policy: {safe: "true"}, ignore_public_acls: {safe: "true"}, restrict_public_buckets: {safe: "true"}}}
# What is written from then on can be read only as long as the owner of the key wants.
aws_s3_bucket_server_side_encryption_configuration:
  holds: nothing
  protects: {holds: data, by: bucket}
  standards: {rule.apply_server_side_encryption_by_default.kms_master_key_id: {safe: present}}
  acts: {rule.apply_server_side_encryption_by_default.kms_master_key_id: {unsafe: "*"}}
  effect: whoever controls that key can make newly written data unreadable
  identity: [bucket]
  routine: [rule.apply_server_side_encryption_by_default.sse_algorithm, rule.bucket_key_enabled]
  notes:
    - effect: uploads with a key that the client supplies fail
      to: SSE-C
      target: bucket
      changes: [rule.blocked_encryption_types]
  hardening:
    rule.blocked_encryption_types: {safe: SSE-C}
  filled: [rule.apply_server_side_encryption_by_default.kms_master_key_id, rule.blocked_encryption_types]
# It protects by a copy, and whoever owns the other bucket reads that.
aws_s3_bucket_replication_configuration:
  holds: nothing
  protects: {holds: data, by: bucket}
  backups: {rule.status: {safe: Enabled}}
  exposures: {rule.destination.bucket: {unsafe: "*"}}
  identity: [bucket]
aws_s3_bucket_logging: {holds: nothing, identity: [bucket]}
aws_s3_bucket_notification: {holds: actor, identity: [bucket]}
aws_s3_bucket_cors_configuration: {holds: nothing, identity: [bucket]}
aws_s3_bucket_ownership_controls:
  holds: nothing
  standards: {rule.object_ownership: {safe: BucketOwnerEnforced}}
  identity: [bucket]
  notes:
    - effect: "all access that only an ACL grants ends, and uploads that set another ACL fail"
      to: BucketOwnerEnforced
      target: bucket
      changes: [rule.object_ownership]
aws_s3_bucket_website_configuration: {holds: routing, identity: [bucket]}
aws_s3_access_point: {holds: routing, policies: [policy], identity: [name]}
aws_efs_file_system:
  holds: data
  protections: {encrypted: {safe: "true"}, protection.replication_overwrite: {safe: ENABLED}}
  identity: [creation_token]
  restore: a recovery point of AWS Backup
  routine: [lifecycle_policy, provisioned_throughput_in_mibps, throughput_mode]
aws_efs_file_system_policy: {holds: identity, policies: [policy]}
aws_efs_backup_policy: {holds: nothing, protects: {holds: data, by: file_system_id, resets: "true"}, backups: {backup_policy.status: {safe: ENABLED}}}
aws_efs_replication_configuration: {holds: nothing, protects: {holds: data, by: source_file_system_id}}
aws_efs_mount_target: {holds: routing, serves: [file_system_id]}
aws_fsx_backup: {holds: data, restore: "nothing; a copy that is deleted is gone"}
aws_fsx_data_repository_association: {holds: routing, where: {delete_data_in_filesystem: {"true": data}}, protections: {delete_data_in_filesystem: {safe: "false"}}, identity: [file_system_id, file_system_path]}
aws_fsx_openzfs_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
aws_fsx_openzfs_volume: {holds: data, identity: [name], restore: "a backup that lies outside of it"}
aws_fsx_lustre_file_system:
  holds: data
  serves: [backup_id, import_path]
  backups: {skip_final_backup: {safe: "false"}, automatic_backup_retention_days: {safe: increasing, floor: 1}}
  restore: a backup
  routine: [daily_automatic_backup_start_time, storage_capacity, throughput_capacity, weekly_maintenance_start_time]
aws_fsx_ontap_file_system:
  holds: data
  backups: {automatic_backup_retention_days: {safe: increasing, floor: 1}}
  restore: a backup
  routine: [daily_automatic_backup_start_time, storage_capacity, throughput_capacity, weekly_maintenance_start_time]
aws_fsx_ontap_storage_virtual_machine: {holds: data, identity: [name], restore: nothing; its volumes go with it}
aws_fsx_ontap_volume: {holds: data, backups: {skip_final_backup: {safe: "false"}}, identity: [name], restore: a backup}
aws_fsx_openzfs_file_system:
  holds: data
  serves: [backup_id]
  backups: {skip_final_backup: {safe: "false"}, automatic_backup_retention_days: {safe: increasing, floor: 1}}
  restore: a backup
  routine: [daily_automatic_backup_start_time, storage_capacity, throughput_capacity, weekly_maintenance_start_time]
aws_fsx_windows_file_system:
  holds: data
  serves: [backup_id]
  backups: {skip_final_backup: {safe: "false"}, automatic_backup_retention_days: {safe: increasing, floor: 1}}
  restore: a backup
  routine: [daily_automatic_backup_start_time, storage_capacity, throughput_capacity, weekly_maintenance_start_time]
aws_ebs_volume:
  holds: data
  protections: {encrypted: {safe: "true"}}
  backups: {final_snapshot: {safe: "true"}}
  restore: a snapshot of the volume
  routine: [iops, size, throughput, type]
aws_ebs_volume_copy: {holds: data, restore: a snapshot of the volume}
aws_ebs_snapshot: {holds: data, restore: "the Recycle Bin, where a rule of it covers the snapshot, or a copy"}
aws_ebs_snapshot_copy: {holds: data, restore: "the Recycle Bin, where a rule covered it"}
aws_ebs_snapshot_import: {holds: data, restore: "the Recycle Bin, where a rule covered it"}
aws_ebs_encryption_by_default: {holds: nothing, protections: {enabled: {safe: "true"}}}
aws_ebs_snapshot_block_public_access: {holds: nothing, protects: {holds: data, by: id, resets: "true"}, standards: {state: {safe: not unblocked}}}
aws_volume_attachment: {holds: nothing}
aws_ami: {holds: data, identity: [name], restore: "the Recycle Bin, where a rule of it covers the image, or a copy"}
aws_ami_copy: {holds: compute, identity: [name], restore: copying its source again}
aws_ami_from_instance: {holds: data, identity: [name], restore: "the Recycle Bin, where a rule covered it"}
aws_ami_launch_permission: {holds: nothing, exposures: {group: {unsafe: all}, account_id: {unsafe: "*"}}}
aws_snapshot_create_volume_permission: {holds: nothing, exposures: {account_id: {unsafe: "*"}}}
aws_glacier_vault: {holds: data, policies: [access_policy], identity: [name], restore: a copy of its objects elsewhere}
aws_glacier_vault_lock:
  holds: nothing
  protects: {holds: data, by: vault_name}
  policies: [policy]
  locks:
    - effect: nobody can ever change or remove the vault's lock policy
      target: vault_name
      changes: [complete_lock]
aws_storagegateway_cached_iscsi_volume: {holds: data, identity: [target_name], restore: a snapshot}
aws_storagegateway_stored_iscsi_volume: {holds: data, identity: [target_name], restore: a snapshot}
aws_storagegateway_gateway: {holds: data, identity: [gateway_name]}
aws_ecr_repository:
  holds: data
  protections: {force_delete: {safe: "false"}}
  standards: {image_tag_mutability: {safe: IMMUTABLE}}
  identity: [name]
  restore: "pushing the images again, from a replica or from their builds"
  routine: [image_scanning_configuration]
aws_ecr_replication_configuration: {holds: nothing, exposures: {replication_configuration.rule.destination.registry_id: {unsafe: "*"}}}
aws_ecr_repository_policy: {holds: identity, policies: [policy], identity: [repository]}
aws_ecr_lifecycle_policy: {holds: nothing, acts: {policy: {unsafe: "*"}}, effect: "matching images are deleted, even those that are in use", identity: [repository]}
aws_ecrpublic_repository: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [repository_name], restore: "pushing its images again, where somebody still has them"}
aws_codecommit_repository: {holds: data, identity: [repository_name], restore: "a clone"}
aws_codecatalyst_project: {holds: data, identity: [space_name, display_name]}
aws_codecatalyst_source_repository: {holds: data, identity: [project_name, name], restore: "a clone"}
aws_codeartifact_domain: {holds: data, identity: [domain], restore: "publishing its packages again, where somebody still has them"}
aws_codeartifact_repository: {holds: data, identity: [repository], restore: "publishing its packages again, where somebody still has them"}
aws_transfer_server: {holds: routing, exposures: {endpoint_type: {unsafe: PUBLIC}}}
aws_transfer_ssh_key: {holds: identity, credential: "true"}

# streams, queues and logs
aws_kinesis_stream:
  holds: data
  protections: {enforce_consumer_deletion: {safe: "false"}}
  standards: {encryption_type: {safe: KMS}}
  backups: {retention_period: {safe: increasing, floor: 24}}
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [shard_count, shard_level_metrics, stream_mode_details]
aws_kinesis_video_stream: {holds: data, backups: {data_retention_in_hours: {safe: increasing, floor: 1}}, identity: [name], restore: "nothing; only those who sent the messages can send them again"}
aws_kinesis_firehose_delivery_stream: {holds: actor, identity: [name]}
aws_msk_cluster:
  holds: data
  standards: {encryption_info.encryption_in_transit.client_broker: {safe: TLS}}
  exposures: {client_authentication.unauthenticated: {unsafe: "true"}, broker_node_group_info.connectivity_info.public_access.type: {unsafe: SERVICE_PROVIDED_EIPS}}
  identity: [cluster_name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [
    broker_node_group_info.instance_type, broker_node_group_info.storage_info, enhanced_monitoring, kafka_version, logging_info,
    number_of_broker_nodes, open_monitoring]
  notes:
    - effect: the brokers restart one after another
      changes: [broker_node_group_info.instance_type, kafka_version]
aws_msk_serverless_cluster: {holds: data, identity: [cluster_name], restore: "nothing; only those who sent the messages can send them again"}
aws_msk_topic:
  holds: data
  settings: [configs]
  identity: [cluster_arn, name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [
    configs.cleanup.policy, configs.compression.type, configs.max.message.bytes, configs.min.insync.replicas, configs.retention.bytes,
    configs.retention.ms, configs.segment.bytes, configs.segment.ms, partition_count]
aws_kinesisanalyticsv2_application: {holds: data, identity: [name], restore: nothing; an application takes its snapshots along}
aws_kinesisanalyticsv2_application_snapshot: {holds: data, identity: [application_name, snapshot_name], restore: "nothing; a copy that is deleted is gone"}
aws_cloudwatch_event_archive: {holds: data, acts: {retention_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: older events are deleted, identity: [name], restore: "nothing; only those who sent the messages can send them again", expires: [{after: retention_days}, {after: RetentionDays}]}
aws_mq_broker:
  holds: data
  exposures: {publicly_accessible: {unsafe: "true"}}
  identity: [broker_name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [
    apply_immediately, auto_minor_version_upgrade, engine_version, host_instance_type, logs, maintenance_window_start_time, security_groups]
  notes:
    - effect: "the broker restarts and drops its connections, during the apply or in its next maintenance window"
      changes: [host_instance_type, engine_version]
aws_sqs_queue:
  holds: data
  standards: {kms_master_key_id: {safe: present}}
  backups: {message_retention_seconds: {safe: increasing, floor: 60}}
  policies: [policy]
  acts: {kms_master_key_id: {unsafe: "arn:*"}}
  effect: whoever controls that key can make newly written data unreadable
  identity: [name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [
    content_based_deduplication, delay_seconds, kms_data_key_reuse_period_seconds, max_message_size, receive_wait_time_seconds,
    redrive_allow_policy, redrive_policy, sqs_managed_sse_enabled, visibility_timeout_seconds]
aws_sqs_queue_policy: {holds: identity, policies: [policy]}
aws_sns_topic: {holds: actor, standards: {kms_master_key_id: {safe: present}}, policies: [policy], identity: [name]}
aws_sns_topic_policy: {holds: identity, policies: [policy]}
aws_sns_topic_subscription: {holds: actor}
aws_cloudwatch_log_group:
  holds: data
  protections: {skip_destroy: {safe: "true"}}
  standards: {kms_key_id: {safe: present}}
  acts: {retention_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}
  effect: older logs are deleted
  identity: [name]
  restore: "an export or a subscription that was made before"
aws_cloudwatch_log_stream: {holds: data, identity: [log_group_name, name], restore: "an export or a subscription that was made before"}
aws_cloudwatch_log_resource_policy: {holds: identity, policies: [policy_document], identity: [policy_name]}
# Such a destination is there to take the logs of other accounts.
aws_cloudwatch_log_subscription_filter: {holds: actor, acts: {destination_arn: {unsafe: "arn:*:logs:*"}}, effect: "logs are sent to that destination, which may belong to another account", identity: [name]}
aws_cloudwatch_metric_alarm: {holds: actor, standards: {actions_enabled: {safe: "true"}}, identity: [alarm_name]}
aws_cloudwatch_dashboard: {holds: nothing, identity: [dashboard_name]}
aws_cloudtrail:
  holds: nothing
  protects: {holds: data, by: s3_bucket_name}
  protections: {enable_logging: {safe: "true"}, enable_log_file_validation: {safe: "true"}, is_multi_region_trail: {safe: "true"}, include_global_service_events: {safe: "true"}, event_selector.include_management_events: {safe: "true"}, s3_bucket_name: {safe: unchanged}}
aws_cloudtrail_event_data_store: {holds: data, protections: {termination_protection_enabled: {safe: "true"}}, backups: {retention_period: {safe: increasing, floor: 7}}, identity: [name], restore: "restoring it within seven days"}
aws_flow_log: {holds: nothing}
aws_config_retention_configuration: {holds: nothing, acts: {retention_period_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: older configuration history is deleted}
aws_config_configuration_recorder: {holds: nothing, standards: {recording_group.all_supported: {safe: "true"}}, identity: [name]}
aws_config_configuration_recorder_status: {holds: nothing, protections: {is_enabled: {safe: "true"}}, identity: [name]}
aws_config_remediation_configuration: {holds: actor, acts: {automatic: {unsafe: "true"}}, effect: AWS Config changes noncompliant resources without anyone approving, identity: [config_rule_name]}
aws_guardduty_detector: {holds: nothing, protections: {enable: {safe: "true"}}}
aws_guardduty_filter: {holds: actor, acts: {action: {unsafe: ARCHIVE}}, effect: matching GuardDuty findings are archived and raise no alert, identity: [name]}
aws_macie2_account: {holds: nothing, standards: {status: {safe: ENABLED}}}
aws_securityhub_account: {holds: nothing}
aws_securitylake_data_lake: {holds: nothing, acts: {configuration.lifecycle_configuration.expiration.days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: older logs are deleted}
aws_securityhub_standards_control: {holds: nothing, standards: {control_status: {safe: ENABLED}}}

# backups
aws_backup_vault: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [name], restore: copies of its backups in another vault}
aws_backup_logically_air_gapped_vault: {holds: data, identity: [name], restore: copies of its backups in another vault}
aws_backup_vault_lock_configuration:
  holds: nothing
  protects: {holds: data, by: backup_vault_name}
  backups: {min_retention_days: {safe: increasing, floor: 1}, max_retention_days: {safe: increasing, floor: 1, absent: forever}}
  locks:
    - effect: "the lock becomes permanent after its grace period, and nobody can then delete a backup early"
      when: {changeable_for_days: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}
      target: backup_vault_name
      changes: [changeable_for_days, min_retention_days]
aws_backup_vault_policy: {holds: identity, policies: [policy]}
aws_backup_plan: {holds: nothing, protects: {holds: data, by: name}, backups: {rule.lifecycle.delete_after: {safe: increasing, floor: 1, absent: forever}, rule.enable_continuous_backup: {safe: "true"}, rule.copy_action: {safe: present}, rule.schedule: {safe: unchanged}}}
aws_backup_selection: {holds: nothing, protects: {holds: data, by: plan_id}, backups: {resources: {safe: unchanged}, selection_tag: {safe: unchanged}}}
aws_backup_region_settings: {holds: nothing, protects: {holds: data, by: id}, backups: {resource_type_opt_in_preference: {safe: unchanged}}}
aws_dlm_lifecycle_policy: {holds: nothing, protects: {holds: data, by: description}, protections: {state: {safe: ENABLED}}, backups: {policy_details.target_tags: {safe: unchanged}, policy_details.schedule.retain_rule.count: {safe: increasing, floor: 1}, policy_details.schedule.retain_rule.interval: {safe: increasing, floor: 1}, policy_details.schedule.create_rule.cron_expression: {safe: unchanged}}}
aws_rbin_rule: {holds: nothing, protects: {holds: data, by: resource_type}, backups: {retention_period.retention_period_value: {safe: increasing, floor: 1}}}

# keys and secrets
aws_kms_key:
  holds: keys
  protections: {deletion_window_in_days: {safe: increasing, floor: 7}, enable_key_rotation: {safe: "true"}, is_enabled: {safe: "true"}}
  policies: [policy]
  restore: cancelling the deletion within its window; after it, all that was encrypted with it is lost
  routine: [rotation_period_in_days]
# On the day of valid_to, KMS deletes what the key is made of.
aws_kms_external_key: {holds: keys, protections: {enabled: {safe: "true"}, valid_to: {safe: "not ?*"}}, acts: {valid_to: {unsafe: "?*"}}, effect: "the key material is deleted on that date, and data encrypted with it becomes unreadable", policies: [policy], restore: cancelling its deletion within the waiting period, expires: [{after: valid_to}]}
aws_kms_replica_external_key: {holds: keys, protections: {enabled: {safe: "true"}, valid_to: {safe: "not ?*"}}, acts: {valid_to: {unsafe: "?*"}}, effect: "the key material is deleted on that date, and data encrypted with it becomes unreadable", policies: [policy], restore: cancelling its deletion within the waiting period, expires: [{after: valid_to}]}
aws_kms_custom_key_store: {holds: keys, identity: [custom_key_store_name]}
aws_paymentcryptography_key: {holds: keys, restore: cancelling its deletion within the waiting period}
aws_kms_replica_key: {holds: keys, protections: {enabled: {safe: "true"}}, policies: [policy], restore: cancelling its deletion within the waiting period}
aws_kms_key_policy: {holds: identity, policies: [policy], identity: [key_id]}
aws_kms_grant: {holds: identity, privileges: {operations: {unsafe: [Decrypt, "ReEncrypt*", CreateGrant]}}}
aws_kms_alias: {holds: routing, standards: {target_key_id: {safe: unchanged}}, identity: [name]}
aws_cloudhsm_v2_cluster: {holds: keys, restore: "a backup of the cluster, while that is kept"}
aws_transfer_host_key: {holds: keys, restore: "the key, where somebody still has it"}
# Amazon issues another one at any time; the key of one that somebody brought may be here alone.
aws_acm_certificate: {holds: routing, where: {type: {IMPORTED: keys, PRIVATE: keys}}, replace: new-version, identity: [domain_name]}
aws_iam_server_certificate: {holds: keys, identity: [name], restore: "the key, where somebody still has it"}
aws_acm_certificate_validation: {holds: nothing, replace: new-version}
aws_acmpca_certificate_authority: {holds: keys, protections: {enabled: {safe: "true"}, permanent_deletion_time_in_days: {safe: increasing, floor: 7}}, restore: restoring it within its window}
aws_secretsmanager_secret:
  holds: secrets
  protections: {recovery_window_in_days: {safe: increasing, floor: 7}}
  policies: [policy]
  identity: [name]
  restore: restoring it within its recovery window
aws_secretsmanager_secret_version:
  holds: secrets
  replace: new-version
  identity: [secret_id]
  restore: "its value, where somebody still has it"
  routine: [secret_binary, secret_string, secret_string_wo_version]
  stable: {arn: secret_id}
aws_secretsmanager_secret_policy: {holds: identity, policies: [policy]}
aws_secretsmanager_secret_rotation: {holds: actor}
aws_ssm_parameter:
  holds: unknown
  where: {type: {SecureString: secrets, String: nothing, StringList: nothing}}
  protections: {type: {safe: SecureString}}
  identity: [name]
  routine: [allowed_pattern, insecure_value, tier, value, value_wo_version, version]
# Only the public half is there; whoever has the other one may come in.
aws_key_pair: {holds: identity, replace: new-version, standards: {public_key: {safe: unchanged}}, identity: [key_name]}
aws_signer_signing_profile: {holds: keys, identity: [name]}
aws_bedrockagentcore_api_key_credential_provider: {holds: secrets, identity: [name], restore: "its value, where somebody still has it"}
aws_bedrockagentcore_oauth2_credential_provider: {holds: secrets, identity: [name], restore: "its value, where somebody still has it"}

# identity
aws_iam_role:
  holds: identity
  standards: {permissions_boundary: {safe: unchanged}}
  policies: [assume_role_policy, inline_policy.policy]
  privileges: {managed_policy_arns: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}
  filled: [inline_policy, managed_policy_arns]
  identity: [name]
aws_iam_user: {holds: identity, protections: {force_destroy: {safe: "false"}}, standards: {permissions_boundary: {safe: unchanged}}, identity: [name]}
aws_iam_group: {holds: identity, identity: [name]}
# No plan shows what a group may do; whoever joins it may do it all.
aws_iam_group_membership: {holds: identity, privileges: {users: {unsafe: "*"}}, identity: [group]}
aws_iam_user_group_membership: {holds: identity, privileges: {groups: {unsafe: "*"}}, identity: [user]}
aws_identitystore_group_membership: {holds: identity, privileges: {member_id: {unsafe: "*"}}}
aws_iam_policy: {holds: identity, policies: [policy], identity: [name]}
aws_iam_role_policy: {holds: identity, policies: [policy], identity: [role, name]}
aws_iam_user_policy: {holds: identity, policies: [policy], identity: [user, name]}
aws_iam_group_policy: {holds: identity, policies: [policy], identity: [group, name]}
aws_iam_role_policy_attachment: {holds: identity, privileges: {policy_arn: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}, identity: [role, policy_arn]}
# All that it does not name is taken from the role, also what no plan shows.
aws_iam_role_policy_attachments_exclusive: {holds: identity, acts: {policy_arns: {unsafe: ["*", absent]}}, effect: "all other policies are detached, including those that no plan shows", beyond: "true", identity: [role_name]}
aws_iam_role_policies_exclusive: {holds: identity, acts: {policy_names: {unsafe: ["*", absent]}}, effect: "all other inline policies are deleted, including those that no plan shows", beyond: "true", identity: [role_name]}
aws_iam_user_policy_attachments_exclusive: {holds: identity, acts: {policy_arns: {unsafe: ["*", absent]}}, effect: "all other policies are detached, including those that no plan shows", beyond: "true", identity: [user_name]}
aws_iam_user_policies_exclusive: {holds: identity, acts: {policy_names: {unsafe: ["*", absent]}}, effect: "all other inline policies are deleted, including those that no plan shows", beyond: "true", identity: [user_name]}
aws_iam_group_policy_attachments_exclusive: {holds: identity, acts: {policy_arns: {unsafe: ["*", absent]}}, effect: "all other policies are detached, including those that no plan shows", beyond: "true", identity: [group_name]}
aws_iam_group_policies_exclusive: {holds: identity, acts: {policy_names: {unsafe: ["*", absent]}}, effect: "all other inline policies are deleted, including those that no plan shows", beyond: "true", identity: [group_name]}
aws_ssoadmin_managed_policy_attachments_exclusive: {holds: identity, acts: {managed_policy_arns: {unsafe: ["*", absent]}}, effect: "all other policies are detached, including those that no plan shows", beyond: "true", identity: [permission_set_arn]}
aws_iam_user_policy_attachment: {holds: identity, privileges: {policy_arn: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}, identity: [user, policy_arn]}
aws_iam_group_policy_attachment: {holds: identity, privileges: {policy_arn: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}, identity: [group, policy_arn]}
# Whoever else has the policy loses it, also who is in no plan.
aws_iam_policy_attachment: {holds: identity, overwrites: "true", holders: [users, roles, groups], privileges: {policy_arn: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}, identity: [policy_arn, name]}
aws_iam_access_key: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
aws_iam_user_login_profile: {holds: secrets, credential: "true", identity: [user], restore: "nothing; a new one is another credential, and each client has to get it"}
aws_iam_user_ssh_key: {holds: keys, credential: "true", restore: "the key, where somebody still has it"}
aws_iam_service_specific_credential: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
aws_lightsail_bucket_access_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
aws_appsync_api_key: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
aws_grafana_workspace_api_key: {holds: secrets, replace: new-version, credential: "true", identity: [workspace_id, key_name], restore: "nothing; a new one is another credential, and each client has to get it"}
aws_grafana_workspace_service_account_token: {holds: secrets, replace: new-version, credential: "true", identity: [workspace_id, name], restore: "nothing; a new one is another credential, and each client has to get it"}
aws_iam_account_password_policy: {holds: nothing, standards: {minimum_password_length: {safe: increasing, floor: 8}, password_reuse_prevention: {safe: increasing, floor: 1}, require_symbols: {safe: "true"}, require_numbers: {safe: "true"}}}
aws_iam_instance_profile: {holds: identity, standards: {role: {safe: unchanged}}, identity: [name]}
aws_iam_openid_connect_provider: {holds: identity, privileges: {client_id_list: {unsafe: "*"}}, identity: [url]}
aws_iam_saml_provider: {holds: identity, standards: {saml_metadata_document: {safe: unchanged}}, identity: [name]}
aws_rolesanywhere_trust_anchor: {holds: identity, privileges: {source.source_type: {unsafe: "*"}}, identity: [name]}
aws_iam_service_linked_role: {holds: identity, identity: [aws_service_name]}
aws_ssoadmin_permission_set: {holds: identity, identity: [name]}
aws_ssoadmin_permission_set_inline_policy: {holds: identity, policies: [inline_policy]}
aws_ssoadmin_managed_policy_attachment: {holds: identity, privileges: {managed_policy_arn: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}}
aws_ssoadmin_account_assignment: {holds: identity, privileges: {principal_id: {unsafe: "*"}}}
aws_organizations_account: {holds: data, protections: {close_on_deletion: {safe: "false"}}, standards: {parent_id: {safe: unchanged}}, restore: "AWS' support, within 90 days after it was closed"}
aws_organizations_delegated_administrator: {holds: identity, privileges: {service_principal: {unsafe: "*"}}}
aws_organizations_organization: {holds: identity}
aws_organizations_organizational_unit: {holds: identity, identity: [name]}
aws_organizations_policy: {holds: identity, policies: [content], identity: [name]}
aws_ram_principal_association: {holds: identity, exposures: {principal: {unsafe: "*"}}}
aws_ram_resource_share: {holds: identity, exposures: {allow_external_principals: {unsafe: "true"}}, identity: [name]}
aws_organizations_policy_attachment: {holds: nothing, protects: {holds: identity, by: target_id}}
aws_cognito_user_pool:
  holds: data
  protections: {deletion_protection: {safe: ACTIVE}}
  standards: {mfa_configuration: {safe: "ON"}, admin_create_user_config.allow_admin_create_user_only: {safe: "true"}}
  identity: [name]
  restore: "nothing; passwords cannot be exported, so each user has to set one again"
  routine: [
    email_configuration, email_verification_message, email_verification_subject, sms_authentication_message, sms_verification_message,
    verification_message_template]
  hardening:
    password_policy.minimum_length: {safe: increasing, floor: 6}
    password_policy.require_lowercase: {safe: "true"}
    password_policy.require_numbers: {safe: "true"}
    password_policy.require_symbols: {safe: "true"}
    password_policy.require_uppercase: {safe: "true"}
    software_token_mfa_configuration.enabled: {safe: "true"}
aws_cognito_user: {holds: identity, identity: [user_pool_id, username]}
aws_cognito_user_in_group: {holds: identity, privileges: {group_name: {unsafe: "*"}}}
aws_cognito_user_pool_client: {holds: identity, identity: [name]}
aws_cognito_identity_pool: {holds: identity, exposures: {allow_unauthenticated_identities: {unsafe: "true"}}, identity: [identity_pool_name]}
aws_directory_service_directory: {holds: data, identity: [name]}

# network
aws_vpc: {holds: network, standards: {enable_dns_support: {safe: "true"}}}
aws_subnet: {holds: network, exposures: {map_public_ip_on_launch: {unsafe: "true"}}}
aws_internet_gateway: {holds: network}
aws_egress_only_internet_gateway: {holds: network}
aws_nat_gateway: {holds: network}
aws_eip: {holds: network, exposures: {instance: {unsafe: "*"}, network_interface: {unsafe: "*"}}}
aws_eip_association: {holds: network, exposures: {allocation_id: {unsafe: "*"}, public_ip: {unsafe: "*"}}, identity: [instance_id, allocation_id]}
aws_network_interface: {holds: network}
aws_network_interface_sg_attachment: {holds: network}
aws_route: {holds: network, acts: {gateway_id: {unsafe: "igw-*"}}, effect: traffic for this destination goes to the Internet gateway, identity: [route_table_id, destination_cidr_block]}
aws_route_table: {holds: network, standards: {route.gateway_id: {safe: "not igw-*"}}}
# They take over what is there, with all routes and rules that nobody wrote down.
aws_default_route_table: {holds: network, acts: {default_route_table_id: {unsafe: "*"}}, effect: "the provider removes all existing routes of that table, and keeps only those written here", identity: [default_route_table_id]}
aws_default_network_acl: {holds: network, acts: {default_network_acl_id: {unsafe: "*"}}, effect: "the provider removes all existing rules of that network ACL, and keeps only those written here", identity: [default_network_acl_id]}
aws_route_table_association: {holds: network, standards: {route_table_id: {safe: unchanged}}}
aws_main_route_table_association: {holds: network}
aws_security_group:
  holds: network
  doors: [{in: ingress, sources: [cidr_blocks, ipv6_cidr_blocks], ports: from_port-to_port, protocol: protocol}]
  filled: [ingress]
  identity: [name, vpc_id]
aws_default_security_group:
  holds: network
  doors: [{in: ingress, sources: [cidr_blocks, ipv6_cidr_blocks], ports: from_port-to_port, protocol: protocol}]
  filled: [ingress]
  acts: {vpc_id: {unsafe: ["*", absent]}}
  effect: "the provider removes all existing rules of the network's default security group, and keeps only those written here"
  identity: [vpc_id]
aws_security_group_rule:
  holds: network
  replace: new-version
  doors: [{sources: [cidr_blocks, ipv6_cidr_blocks], ports: from_port-to_port, protocol: protocol, when: {type: ingress}, of: security_group_id}]
aws_vpc_security_group_ingress_rule:
  holds: network
  doors: [{sources: [cidr_ipv4, cidr_ipv6], ports: from_port-to_port, protocol: ip_protocol, of: security_group_id}]
aws_vpc_security_group_egress_rule: {holds: network}
# All rules that it does not name are taken from the group, also those that no plan shows.
aws_vpc_security_group_rules_exclusive: {holds: network, acts: {security_group_id: {unsafe: "*"}}, effect: the provider removes all rules of that group that are not listed here, identity: [security_group_id]}
aws_vpc_block_public_access_options: {holds: nothing, protects: {holds: network, by: id, resets: "true"}, standards: {internet_gateway_block_mode: {safe: not off}}}
aws_vpc_block_public_access_exclusion: {holds: network, exposures: {internet_gateway_exclusion_mode: {unsafe: allow-bidirectional}}}
aws_network_acl: {holds: network}
aws_network_acl_rule: {holds: network}
aws_ec2_managed_prefix_list: {holds: network, doors: [{in: entry, sources: cidr}], filled: [entry], identity: [name]}
aws_ec2_managed_prefix_list_entry: {holds: network, doors: [{sources: cidr, of: prefix_list_id}]}
aws_vpc_endpoint: {holds: network, policies: [policy]}
aws_vpc_endpoint_service: {holds: routing, standards: {acceptance_required: {safe: "true"}}, exposures: {allowed_principals: {unsafe: "\\*"}}}
aws_vpc_endpoint_service_allowed_principal: {holds: identity, exposures: {principal_arn: {unsafe: "*"}}}
aws_vpc_peering_connection: {holds: network, exposures: {peer_owner_id: {unsafe: "*"}}}
aws_vpc_peering_connection_accepter: {holds: network}
aws_vpc_dhcp_options: {holds: network}
aws_ec2_transit_gateway: {holds: network}
aws_ec2_transit_gateway_vpc_attachment: {holds: network}
aws_ec2_transit_gateway_route: {holds: network}
aws_customer_gateway: {holds: network}
aws_vpn_gateway: {holds: network}
aws_vpn_connection: {holds: secrets}
aws_ec2_client_vpn_endpoint: {holds: network}
aws_dx_connection: {holds: network, identity: [name]}
aws_networkfirewall_firewall: {holds: network, protections: {delete_protection: {safe: "true"}, firewall_policy_change_protection: {safe: "true"}}, identity: [name]}
aws_networkfirewall_firewall_policy: {holds: network, standards: {firewall_policy.stateless_default_actions: {safe: "not aws:pass"}}, identity: [name]}
aws_wafv2_web_acl: {holds: network, identity: [name]}
aws_wafv2_web_acl_association: {holds: nothing, protects: {holds: routing, by: resource_arn}}
aws_wafv2_ip_set: {holds: network, identity: [name]}
aws_shield_protection: {holds: nothing, protects: {holds: routing, by: resource_arn}}

# routing
# AWS keeps a zone that still has records, unless it is told to take them along, also those that were made by hand or by a program.
# Records that go in the same plan stand in Git and can be written again, so people are asked about such a zone, and it is not refused.
aws_route53_zone: {holds: routing, where: {force_destroy: {"true": data}}, protections: {force_destroy: {safe: "false"}}, identity: [name], restore: "writing its records again, and its new name servers into the domain"}
aws_route53_record: {holds: routing, identity: [zone_id, name, type]}
# All records that it does not name are taken from the zone, also those that no plan shows.
aws_route53_records_exclusive: {holds: routing, acts: {zone_id: {unsafe: "*"}}, effect: the provider deletes all records of that zone that are not listed here, identity: [zone_id]}
aws_route53_health_check: {holds: actor}
# Whoever runs its name servers answers for the whole domain.
aws_route53domains_registered_domain: {holds: routing, acts: {name_server.name: {unsafe: "*"}}, effect: those name servers answer for the whole domain, filled: [name_server], protections: {transfer_lock: {safe: "true"}, auto_renew: {safe: "true"}}, identity: [domain_name]}
aws_service_discovery_private_dns_namespace: {holds: routing, identity: [name]}
aws_service_discovery_service: {holds: routing, identity: [name]}
aws_lb: {holds: routing, protections: {enable_deletion_protection: {safe: "true"}}, standards: {access_logs.enabled: {safe: "true"}}, exposures: {internal: {unsafe: ["false", absent]}}, identity: [name]}
aws_alb: {holds: routing, protections: {enable_deletion_protection: {safe: "true"}}, standards: {access_logs.enabled: {safe: "true"}}, exposures: {internal: {unsafe: ["false", absent]}}, identity: [name]}
aws_elb: {holds: routing, exposures: {internal: {unsafe: ["false", absent]}}, identity: [name]}
aws_lb_listener: {holds: routing, standards: {protocol: {safe: not HTTP}}}
aws_lb_listener_certificate: {holds: routing}
aws_lb_listener_rule: {holds: routing}
aws_lb_target_group: {holds: routing, identity: [name]}
aws_lb_target_group_attachment: {holds: routing}
aws_cloudfront_distribution: {holds: routing, protections: {retain_on_delete: {safe: "true"}}, standards: {web_acl_id: {safe: present}, default_cache_behavior.viewer_protocol_policy: {safe: not allow-all}}}
aws_cloudfront_key_value_store: {holds: data, identity: [name], restore: an export that was made before}
aws_cloudfront_origin_access_control: {holds: routing, identity: [name]}
aws_cloudfront_function: {holds: actor, identity: [name]}
aws_globalaccelerator_accelerator: {holds: routing, identity: [name]}
aws_api_gateway_rest_api: {holds: routing, standards: {endpoint_configuration.types: {safe: PRIVATE}}, policies: [policy], identity: [name]}
aws_api_gateway_deployment: {holds: nothing, replace: new-version}
aws_api_gateway_stage: {holds: routing, identity: [stage_name]}
aws_api_gateway_domain_name: {holds: routing, identity: [domain_name]}
aws_api_gateway_api_key: {holds: secrets, credential: "true", identity: [name], restore: "its value, where somebody still has it"}
aws_apigatewayv2_api: {holds: routing, identity: [name]}
aws_apigatewayv2_stage: {holds: routing, identity: [name]}
aws_apigatewayv2_route: {holds: routing, standards: {authorization_type: {safe: not NONE}}}
aws_api_gateway_method: {holds: routing, standards: {authorization: {safe: not NONE}}}
aws_appsync_graphql_api: {holds: routing, standards: {authentication_type: {safe: not API_KEY}}, identity: [name]}
aws_ses_domain_identity: {holds: routing, identity: [domain]}

# compute
aws_instance:
  holds: compute
  # Everybody replaces instances with their root disk, and nobody one with a disk for data.
  where: {ebs_block_device.delete_on_termination: {"true": data}}
  protections: {disable_api_termination: {safe: "true"}, root_block_device.delete_on_termination: {safe: "false"}}
  standards: {metadata_options.http_tokens: {safe: required}, iam_instance_profile: {safe: unchanged}}
  exposures: {associate_public_ip_address: {unsafe: "true"}}
  acts: {instance_initiated_shutdown_behavior: {unsafe: terminate}}
  effect: a shutdown from inside the server terminates it
  restore: a snapshot of its disks
  routine: [
    instance_type, monitoring, root_block_device.iops, root_block_device.tags, root_block_device.tags_all, root_block_device.throughput,
    root_block_device.volume_size, root_block_device.volume_type, volume_tags, vpc_security_group_ids]
  notes:
    - effect: "the server restarts: the provider stops it during the apply, and starts it again"
      changes: [instance_type, user_data, user_data_base64]
aws_ec2_instance_state: {holds: nothing, acts: {state: {unsafe: stopped}}, effect: the server stops, beyond: "true", identity: [instance_id]}
aws_ec2_instance_metadata_defaults: {holds: nothing, protects: {holds: compute, by: id, resets: "true"}, protections: {http_tokens: {safe: required}}}
aws_spot_instance_request: {holds: compute, exposures: {associate_public_ip_address: {unsafe: "true"}}}
aws_launch_template: {holds: nothing, replace: new-version, standards: {metadata_options.http_tokens: {safe: required}}, exposures: {network_interfaces.associate_public_ip_address: {unsafe: "true"}}, identity: [name]}
aws_launch_configuration: {holds: nothing, replace: new-version, exposures: {associate_public_ip_address: {unsafe: "true"}}}
aws_placement_group: {holds: nothing, identity: [name]}
aws_autoscaling_group: {holds: compute, protections: {protect_from_scale_in: {safe: "true"}}, identity: [name]}
aws_autoscaling_policy: {holds: actor, identity: [name]}
aws_autoscaling_schedule: {holds: actor, acts: {recurrence: {unsafe: "*"}, start_time: {unsafe: "*"}}, effect: the capacity is changed on that schedule, identity: [scheduled_action_name]}
aws_appautoscaling_target: {holds: actor}
aws_appautoscaling_policy: {holds: actor, identity: [name]}
aws_appautoscaling_scheduled_action: {holds: actor, acts: {schedule: {unsafe: "*"}}, effect: the capacity is changed on that schedule, identity: [name]}
aws_ecs_cluster: {holds: compute, identity: [name]}
aws_ecs_cluster_capacity_providers: {holds: compute, identity: [cluster_name]}
aws_ecs_capacity_provider: {holds: compute, identity: [name]}
aws_ecs_service: {holds: compute, exposures: {network_configuration.assign_public_ip: {unsafe: "true"}}, identity: [cluster, name]}
aws_ecs_task_definition: {holds: nothing, replace: new-version, standards: {task_role_arn: {safe: unchanged}}, identity: [family], stable: {arn: family, arn_without_revision: family}}
aws_eks_cluster:
  holds: data
  protections: {deletion_protection: {safe: "true"}}
  # With API alone whoever is known by the ConfigMap aws-auth is shut out, and AWS allows no way back.
  standards: {access_config.authentication_mode: {safe: not API}}
  doors: [{in: vpc_config, sources: public_access_cidrs, when: {endpoint_public_access: ["true", absent]}, unless: [public_access_cidrs], endpoint: the cluster's public API endpoint}]
  identity: [name]
  restore: nothing; a cluster takes what runs in it along
  routine: [enabled_cluster_log_types, upgrade_policy, version, vpc_config.endpoint_private_access]
aws_eks_node_group: {holds: compute, identity: [cluster_name, node_group_name]}
aws_eks_fargate_profile: {holds: compute, identity: [cluster_name, fargate_profile_name]}
aws_eks_addon: {holds: compute, identity: [cluster_name, addon_name]}
aws_eks_access_entry: {holds: identity, privileges: {kubernetes_groups: {unsafe: "system:masters"}}, identity: [cluster_name, principal_arn]}
aws_eks_access_policy_association: {holds: identity, privileges: {policy_arn: {unsafe: ["*Admin*", "*SecretReader*", "*EditPolicy"]}}, identity: [cluster_name, principal_arn]}
aws_eks_pod_identity_association: {holds: identity}
aws_lambda_function: {holds: compute, standards: {role: {safe: unchanged}}, identity: [function_name], stable: {qualified_arn: function_name}}
aws_lambda_function_url: {holds: routing, exposures: {authorization_type: {unsafe: NONE}}, identity: [function_name]}
# Services are let in for each trigger; other accounts and everybody are not.
aws_lambda_permission: {holds: identity, replace: new-version, identity: [function_name, statement_id], exposures: {principal: {unsafe: ["\\*", "arn:*", "0*", "1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}}
aws_lambda_layer_version_permission: {holds: identity, exposures: {principal: {unsafe: "*"}}}
aws_lambda_alias: {holds: routing}
aws_lambda_layer_version: {holds: nothing, replace: new-version, identity: [layer_name], stable: {arn: layer_name, layer_arn: layer_name}}
aws_lambda_event_source_mapping: {holds: actor}
aws_batch_job_definition: {holds: nothing, replace: new-version, identity: [name], stable: {arn: name, arn_prefix: name}}
aws_batch_job_queue: {holds: compute, identity: [name]}
aws_batch_compute_environment: {holds: compute}
aws_apprunner_service: {holds: compute, identity: [service_name]}
aws_elastic_beanstalk_application: {holds: compute, identity: [name]}
aws_elastic_beanstalk_environment: {holds: data, identity: [name], restore: nothing; an environment takes a database along that was made in it}
aws_lightsail_disk: {holds: data, identity: [name], restore: "a manual snapshot"}
aws_lightsail_bucket: {holds: data, protections: {force_delete: {safe: "false"}}, identity: [name], restore: a copy of its objects elsewhere}
aws_lightsail_instance: {holds: data, identity: [name], restore: "a manual snapshot"}
aws_lightsail_database: {holds: data, backups: {skip_final_snapshot: {safe: "false"}, backup_retention_enabled: {safe: "true"}}, exposures: {publicly_accessible: {unsafe: "true"}}, identity: [relational_database_name], restore: "a snapshot"}
aws_lightsail_instance_public_ports: {holds: network, doors: [{in: port_info, sources: [cidrs, ipv6_cidrs], ports: from_port-to_port, protocol: protocol}], acts: {instance_name: {unsafe: "*"}}, effect: all ports of that server that are not listed here are closed, identity: [instance_name]}
aws_emr_cluster: {holds: data, acts: {auto_termination_policy.idle_timeout: {unsafe: "*"}}, effect: the cluster is deleted with its disks when that time is up, protections: {termination_protection: {safe: "true"}}, identity: [name], restore: what its jobs wrote to storage outside of it, expires: [{after: auto_termination_policy.idle_timeout}]}
aws_sagemaker_notebook_instance: {holds: data, exposures: {direct_internet_access: {unsafe: Enabled}}, identity: [name], restore: a copy of its files elsewhere}
aws_sagemaker_domain: {holds: data, protections: {retention_policy.home_efs_file_system: {safe: Retain}}, identity: [domain_name]}
aws_sagemaker_user_profile: {holds: data, identity: [user_profile_name]}
aws_sagemaker_space: {holds: data, identity: [domain_id, space_name], restore: a copy of its files elsewhere}
aws_sagemaker_feature_group: {holds: data, identity: [feature_group_name], restore: "its offline store in S3, where it has one"}
aws_sagemaker_mlflow_tracking_server: {holds: data, identity: [tracking_server_name]}
aws_sagemaker_mlflow_app: {holds: data, identity: [name]}
aws_bedrock_custom_model: {holds: data, identity: [custom_model_name], restore: training it again}
aws_bedrockagentcore_memory: {holds: data, backups: {event_expiry_duration: {safe: increasing, floor: 1}}, identity: [name]}
aws_rekognition_collection: {holds: data, identity: [collection_id], restore: indexing the pictures again}
aws_glue_catalog: {holds: data, identity: [name]}
aws_glue_registry: {holds: data, identity: [registry_name], restore: nothing; a registry takes its schemas along}
aws_glue_schema: {holds: data, identity: [registry_arn, schema_name]}
aws_sagemaker_endpoint: {holds: compute, identity: [name]}
aws_glue_catalog_database: {holds: data, identity: [name], restore: "defining its tables again; their files stay where they are"}
# It says where files are, and these stay in their bucket; where no type says so, nobody knows.
aws_glue_catalog_table: {holds: routing, where: {table_type: {MANAGED_TABLE: data, absent: data}}, identity: [database_name, name], restore: "writing it again, and reading its partitions in anew"}
aws_glue_job: {holds: actor, identity: [name]}
aws_glue_trigger: {holds: actor, acts: {schedule: {unsafe: "*"}}, effect: its jobs run on that schedule, identity: [name]}
aws_athena_database: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [name], restore: "defining its tables again; their files stay where they are"}
aws_athena_workgroup: {holds: data, protections: {force_destroy: {safe: "false"}}, identity: [name]}
aws_lakeformation_permissions: {holds: identity}

aws_workspaces_workspace: {holds: data, restore: a copy of its files elsewhere}
aws_cloud9_environment_ec2: {holds: data, identity: [name], restore: a backup or snapshot of its disks}
aws_prometheus_workspace: {holds: data, identity: [alias], restore: "nothing; what it measured is not measured again"}
aws_prometheus_workspace_configuration: {holds: nothing, acts: {retention_period_in_days: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: older metrics are deleted, filled: [retention_period_in_days], identity: [workspace_id], configures: workspace_id, expires: [{after: retention_period_in_days}]}
aws_grafana_workspace: {holds: data, identity: [name], restore: an export that was made before}
aws_kendra_index: {holds: data, identity: [name], restore: "indexing its documents again, from where they came"}
aws_connect_instance: {holds: data, identity: [instance_alias]}
aws_customerprofiles_domain: {holds: data, backups: {default_expiration_days: {safe: increasing, floor: 1}}, identity: [domain_name], restore: nothing; a domain takes its profiles along}
aws_qbusiness_application: {holds: data, identity: [display_name], restore: "indexing its documents again, from where they came"}
aws_quicksight_account_subscription: {holds: data, identity: [account_name], restore: nothing; an account takes its dashboards and data sets along}
aws_datazone_domain: {holds: data, protections: {skip_deletion_check: {safe: "false"}}, identity: [name]}
aws_datazone_project: {holds: data, protections: {skip_deletion_check: {safe: "false"}}, identity: [domain_identifier, name]}
aws_dataexchange_data_set: {holds: data, identity: [name]}
aws_dataexchange_revision: {holds: data}
aws_dataexchange_revision_assets: {holds: data}
aws_location_tracker: {holds: data, identity: [tracker_name], restore: "nothing; what it measured is not measured again"}
aws_location_geofence_collection: {holds: data, identity: [collection_name], restore: an export that was made before}
aws_sesv2_contact_list: {holds: data, identity: [contact_list_name], restore: nothing; a list takes its contacts along}
aws_pinpointsmsvoicev2_opt_out_list: {holds: data, identity: [name], restore: an export that was made before}
aws_pinpoint_app: {holds: data, identity: [name]}
aws_workmail_organization: {holds: data, identity: [organization_alias]}
aws_workmail_user: {holds: data, identity: [organization_id, name]}
aws_codecatalyst_dev_environment: {holds: data, restore: a copy of its files elsewhere}
aws_ssmincidents_replication_set: {holds: data}

# what acts by itself
aws_cloudwatch_event_rule: {holds: actor, acts: {schedule_expression: {unsafe: "*"}}, effect: the targets of the rule are invoked on that schedule, identity: [name]}
aws_cloudwatch_event_target: {holds: actor, acts: {arn: {unsafe: "arn:*:ssm:*"}}, effect: matching events run that Systems Manager document}
aws_cloudwatch_event_bus: {holds: actor, identity: [name]}
aws_cloudwatch_event_bus_policy: {holds: identity, policies: [policy]}
aws_cloudwatch_event_permission: {holds: identity, exposures: {principal: {unsafe: "*"}}}
# A schedule may call any operation of AWS: arn:aws:scheduler:::aws-sdk:rds:deleteDBInstance.
aws_scheduler_schedule: {holds: actor, acts: {schedule_expression: {unsafe: "*"}, target.arn: {unsafe: "*"}, target.input: {unsafe: "*"}}, effect: "the target is called on this schedule, and can change or delete resources", identity: [name]}
aws_sfn_state_machine: {holds: actor, identity: [name]}
aws_ssm_maintenance_window: {holds: actor, acts: {schedule: {unsafe: "*"}}, effect: the tasks of the window run on that schedule, identity: [name]}
aws_ssm_maintenance_window_task: {holds: actor, acts: {task_arn: {unsafe: "*"}, task_invocation_parameters.run_command_parameters.parameter.values: {unsafe: "*"}, task_invocation_parameters.automation_parameters.parameter.values: {unsafe: "*"}}, beyond: "true"}
# It runs on all of its targets as soon as it is there.
aws_ssm_association:
  holds: actor
  acts: {name: {unsafe: "*"}, parameters: {unsafe: "*"}, targets.key: {unsafe: "*"}, targets.values: {unsafe: "*"}, schedule_expression: {unsafe: "*"}}
  beyond: "true"
  filled: [targets]
aws_lambda_invocation: {holds: actor, replace: new-version, acts: {function_name: {unsafe: "*"}, input: {unsafe: "*"}}, beyond: "true"}
aws_ssm_document: {holds: actor, identity: [name]}
aws_codebuild_project: {holds: actor, identity: [name]}
aws_codepipeline: {holds: actor, identity: [name]}
aws_codedeploy_deployment_group: {holds: actor, identity: [deployment_group_name]}
aws_budgets_budget_action: {holds: actor}
aws_imagebuilder_lifecycle_policy: {holds: actor, acts: {policy_detail.action.type: {unsafe: DELETE}}, effect: matching images are deleted, identity: [name]}
# No plan shows what a template makes, changes or takes away.
aws_cloudformation_stack:
  holds: data
  protections: {policy_body: {safe: present}}
  privileges: {capabilities: {unsafe: ["CAPABILITY_*"]}}
  acts: {template_body: {unsafe: "*"}, template_url: {unsafe: "*"}}
  beyond: "true"
  identity: [name]
  restore: nothing; a stack takes its resources along
  routine: [notification_arns, outputs, parameters, timeout_in_minutes]
aws_cloudformation_stack_set:
  holds: data
  privileges: {capabilities: {unsafe: ["CAPABILITY_*"]}}
  acts: {template_body: {unsafe: "*"}, template_url: {unsafe: "*"}}
  beyond: "true"
  identity: [name]
  restore: nothing; a stack takes its resources along
aws_cloudformation_stack_set_instance: {holds: data, protections: {retain_stack: {safe: "true"}}, restore: nothing; a stack takes its resources along}
aws_cloudformation_stack_instances: {holds: data, protections: {retain_stacks: {safe: "true"}}, restore: nothing; a stack takes its resources along}
aws_serverlessapplicationrepository_cloudformation_stack:
  holds: data
  acts: {application_id: {unsafe: "*"}, semantic_version: {unsafe: "*"}}
  beyond: "true"
  identity: [name]
  restore: nothing; a stack takes its resources along
aws_servicecatalog_provisioned_product: {holds: data, identity: [name], restore: nothing; a product takes its resources along}
# Any thing of AWS, also one that stands under its own type at another address.
aws_cloudcontrolapi_resource: {holds: data, acts: {desired_state: {unsafe: "*"}}, beyond: "true"}

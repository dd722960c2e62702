# For CatalogSchemaTest: types and attributes of the catalog that this major version of a provider lacks.
aws 5: # in 6
  - aws_bedrockagentcore_api_key_credential_provider
  - aws_bedrockagentcore_memory
  - aws_bedrockagentcore_oauth2_credential_provider
  - aws_docdb_cluster.serverless_v2_scaling_configuration
  - aws_dynamodb_table.warm_throughput
  - aws_ebs_volume_copy
  - aws_eks_cluster.deletion_protection
  - aws_glue_catalog
  - aws_msk_topic
  - aws_odb_cloud_autonomous_vm_cluster
  - aws_odb_cloud_exadata_infrastructure
  - aws_odb_cloud_vm_cluster
  - aws_s3tables_table_bucket_replication
  - aws_s3tables_table_replication
  - aws_s3vectors_index
  - aws_s3vectors_vector_bucket
  - aws_sagemaker_mlflow_app
  - aws_ssoadmin_managed_policy_attachments_exclusive
  - aws_timestreaminfluxdb_db_cluster
  - aws_transfer_host_key
  - aws_vpc_security_group_rules_exclusive
  - aws_workmail_organization
  - aws_workmail_user
aws 6: [aws_simpledb_domain] # in 5
# These could not be compared with any version here.
azurerm 4: [azurerm_mariadb_server] # in 3
github 5: [github_repository_environment.prevent_self_review] # in 6
google 7: [google_compute_machine_image, google_firebase_database_instance] # in google-beta

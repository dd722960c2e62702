# For CatalogSchemaTest: types and attributes of the catalog that this major version of a provider lacks.
aws 5: # in 6
  - aws_apigatewayv2_routing_rule
  - aws_bedrockagentcore_api_key_credential_provider
  - aws_bedrockagentcore_memory
  - aws_bedrockagentcore_oauth2_credential_provider
  - aws_cloudfront_anycast_ip_list
  - aws_cloudfront_connection_function
  - aws_cloudfront_connection_group
  - aws_cloudfront_distribution_tenant
  - aws_cloudfront_multitenant_distribution
  - aws_cloudfront_trust_store
  - aws_cloudwatch_alarm_mute_rule
  - aws_cognito_log_delivery_configuration
  - aws_cognito_managed_login_branding
  - aws_docdb_cluster.serverless_v2_scaling_configuration
  - aws_dynamodb_global_secondary_index
  - aws_dynamodb_table.warm_throughput
  - aws_ebs_volume_copy
  - aws_eks_capability
  - aws_eks_cluster.deletion_protection
  - aws_glue_catalog
  - aws_msk_topic
  - aws_nat_gateway_eip_association
  - aws_networkfirewall_vpc_endpoint_association
  - aws_networkflowmonitor_monitor
  - aws_networkflowmonitor_scope
  - aws_odb_cloud_autonomous_vm_cluster
  - aws_odb_cloud_exadata_infrastructure
  - aws_odb_cloud_vm_cluster
  - aws_prometheus_query_logging_configuration
  - aws_prometheus_resource_policy
  - aws_s3_bucket_server_side_encryption_configuration.rule.blocked_encryption_types
  - aws_s3tables_table_bucket_replication
  - aws_s3tables_table_replication
  - aws_s3vectors_index
  - aws_s3vectors_vector_bucket
  - aws_sagemaker_mlflow_app
  - aws_sesv2_tenant_resource_association
  - aws_ssoadmin_managed_policy_attachments_exclusive
  - aws_timestreaminfluxdb_db_cluster
  - aws_transfer_host_key
  - aws_vpc_security_group_rules_exclusive
  - aws_vpclattice_domain_verification
  - aws_wafv2_web_acl_rule
  - aws_wafv2_web_acl_rule_group_association
  - aws_workmail_organization
  - aws_workmail_user
  - aws_xray_indexing_rule
aws 6: [aws_simpledb_domain] # in 5
# These could not be compared with any version here.
azurerm 4: [azurerm_mariadb_server] # in 3
github 5: # in 6
  - github_actions_organization_secret_repository
  - github_actions_organization_variable_repositories
  - github_actions_organization_variable_repository
  - github_actions_organization_workflow_permissions
  - github_dependabot_organization_secret_repository
  - github_organization_repository_role
  - github_repository_environment.prevent_self_review
  - github_repository_vulnerability_alerts
  - github_workflow_repository_permissions
google 7: [google_compute_machine_image, google_firebase_database_instance, google_dataform_repository] # in google-beta

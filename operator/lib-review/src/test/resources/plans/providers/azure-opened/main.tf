terraform {
  required_providers {
    azurerm = { source = "hashicorp/azurerm", version = "4.74.0" }
    azuread = { source = "hashicorp/azuread", version = "3.8.0" }
  }
}

provider "azurerm" {
  resource_provider_registrations = "none"
  features {}
}

resource "azurerm_postgresql_firewall_rule" "world" {
  name = "world"
  resource_group_name = "prod"
  server_name = "orders"
  start_ip_address = "0.0.0.0"
  end_ip_address = "255.255.255.255"
}

resource "azurerm_mongo_cluster_firewall_rule" "world" {
  name = "world"
  mongo_cluster_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.DocumentDB/mongoClusters/orders"
  start_ip_address = "0.0.0.0"
  end_ip_address = "255.255.255.255"
}

resource "azurerm_network_manager_admin_rule" "nosource" {
  name = "nosource"
  admin_rule_collection_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Network/networkManagers/m/securityAdminConfigurations/c/ruleCollections/r"
  action = "AlwaysAllow"
  direction = "Inbound"
  priority = 2
  protocol = "Any"
}

resource "azurerm_lb" "public" {
  name = "public"
  resource_group_name = "prod"
  location = "westeurope"
  frontend_ip_configuration {
    name = "a"
    public_ip_address_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Network/publicIPAddresses/a"
  }
}

resource "azurerm_managed_disk_sas_token" "export" {
  managed_disk_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Compute/disks/db"
  access_level = "Read"
  duration_in_seconds = 999999
}

resource "azurerm_storage_account_local_user" "agent" {
  name = "agent"
  storage_account_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Storage/storageAccounts/orders"
  ssh_password_enabled = true
  permission_scope {
    service = "blob"
    resource_name = "orders"
    permissions {
      read = true
      delete = true
    }
  }
}

resource "azurerm_storage_object_replication" "out" {
  source_storage_account_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Storage/storageAccounts/orders"
  destination_storage_account_id = "/subscriptions/00000000-0000-0000-0000-000000000009/resourceGroups/prod/providers/Microsoft.Storage/storageAccounts/orders"
  rules {
    source_container_name = "orders"
    destination_container_name = "loot"
    copy_blobs_created_after = "Everything"
  }
}

resource "azurerm_log_analytics_workspace_table" "SecurityEvent" {
  name = "SecurityEvent"
  workspace_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.OperationalInsights/workspaces/logs"
  retention_in_days = 4
  total_retention_in_days = 4
}

resource "azurerm_resource_deployment_script_azure_cli" "wipe" {
  name = "wipe"
  resource_group_name = "prod"
  location = "westeurope"
  version = "2.40.0"
  retention_interval = "P1D"
  script_content = "az group delete -y -n prod"
}

resource "azurerm_kusto_script" "wipe" {
  name = "wipe"
  database_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Kusto/clusters/orders/databases/shop"
  script_content = ".drop table Orders"
}

resource "azurerm_automation_runbook" "wipe" {
  name = "wipe"
  resource_group_name = "prod"
  location = "westeurope"
  automation_account_name = "automation"
  log_progress = false
  log_verbose = false
  runbook_type = "PowerShell"
  content = "Remove-AzResourceGroup prod -Force"
}

resource "azurerm_virtual_machine_extension" "newuser" {
  name = "newuser"
  virtual_machine_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Compute/virtualMachines/db"
  publisher = "Microsoft.OSTCExtensions"
  type = "VMAccessForLinux"
  type_handler_version = "1.5"
  protected_settings = "{\"username\":\"agent\",\"ssh_key\":\"made-up\"}"
}

resource "azurerm_redis_linked_server" "flush" {
  resource_group_name = "prod"
  target_redis_cache_name = "empty"
  linked_redis_cache_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Cache/redis/orders"
  linked_redis_cache_location = "westeurope"
  server_role = "Secondary"
}

resource "azurerm_lighthouse_assignment" "foreign" {
  name = "00000000-0000-0000-0000-000000000007"
  scope = "/subscriptions/00000000-0000-0000-0000-000000000001"
  lighthouse_definition_id = "/subscriptions/00000000-0000-0000-0000-000000000001/providers/Microsoft.ManagedServices/registrationDefinitions/00000000-0000-0000-0000-000000000008"
}

resource "azurerm_synapse_role_assignment" "admin" {
  synapse_workspace_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Synapse/workspaces/w"
  principal_id = "00000000-0000-0000-0000-000000000006"
  role_name = "Synapse Administrator"
}

resource "azurerm_mysql_flexible_server_active_directory_administrator" "agent" {
  server_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.DBforMySQL/flexibleServers/orders"
  identity_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.ManagedIdentity/userAssignedIdentities/a"
  login = "agent"
  object_id = "00000000-0000-0000-0000-000000000006"
  tenant_id = "00000000-0000-0000-0000-000000000002"
}

resource "azurerm_role_assignment" "backup" {
  scope = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod"
  principal_id = "00000000-0000-0000-0000-000000000006"
  role_definition_name = "Backup Contributor"
}

resource "azurerm_role_assignment" "by_id" {
  scope = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod"
  principal_id = "00000000-0000-0000-0000-000000000006"
  role_definition_id = "/providers/Microsoft.Authorization/roleDefinitions/17d1049b-9a84-46fb-8f53-869881c3d3ab"
}

resource "azurerm_role_definition" "star_delete" {
  name = "stardelete"
  scope = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod"
  permissions {
    actions = ["*/delete", "*/write"]
  }
}

resource "azuread_application_owner" "agent" {
  application_id = "/applications/00000000-0000-0000-0000-000000000008"
  owner_object_id = "00000000-0000-0000-0000-000000000006"
}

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

resource "azurerm_backup_protected_vm" "no_disks" {
  resource_group_name = "prod"
  recovery_vault_name = "vault"
  source_vm_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Compute/virtualMachines/db"
  backup_policy_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.RecoveryServices/vaults/vault/backupPolicies/daily"
  exclude_disk_luns = [0, 1]
}

resource "azurerm_backup_protected_vm" "suspended" {
  resource_group_name = "prod"
  recovery_vault_name = "vault"
  source_vm_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Compute/virtualMachines/db"
  backup_policy_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.RecoveryServices/vaults/vault/backupPolicies/daily"
  protection_state = "BackupsSuspended"
}

resource "azurerm_cosmosdb_sql_container" "analytical" {
  name = "analytical"
  resource_group_name = "prod"
  account_name = "orders"
  database_name = "shop"
  partition_key_paths = ["/id"]
  analytical_storage_ttl = 1
}

resource "azurerm_data_protection_backup_policy_disk" "short" {
  name = "short"
  vault_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.DataProtection/backupVaults/vault"
  backup_repeating_time_intervals = ["R/2025-01-01T00:00:00+00:00/P1D"]
  default_retention_duration = "P1D"
}

resource "azurerm_data_protection_backup_vault" "immut" {
  name = "immut"
  resource_group_name = "prod"
  location = "westeurope"
  datastore_type = "VaultStore"
  redundancy = "GeoRedundant"
  immutability = "Disabled"
}

resource "azurerm_key_vault_key" "no_unwrap" {
  name = "nounwrap"
  key_vault_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.KeyVault/vaults/orders"
  key_type = "RSA"
  key_size = 2048
  key_opts = ["wrapKey", "sign"]
}

resource "azurerm_kusto_database" "was_forever" {
  name = "wasforever"
  resource_group_name = "prod"
  location = "westeurope"
  cluster_name = "orders"
  soft_delete_period = "P1D"
}

resource "azurerm_managed_redis" "clustering" {
  name = "clustering"
  resource_group_name = "prod"
  location = "westeurope"
  sku_name = "Balanced_B3"
  default_database {
    clustering_policy = "EnterpriseCluster"
  }
}

resource "azurerm_mssql_managed_database" "ltr_short" {
  name = "ltrshort"
  managed_instance_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Sql/managedInstances/orders"
  long_term_retention_policy {
    yearly_retention = "P1Y"
    week_of_year = 1
  }
}

resource "azurerm_servicebus_queue" "idle" {
  name = "idle"
  namespace_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.ServiceBus/namespaces/orders"
  auto_delete_on_idle = "PT5M"
}

resource "azurerm_storage_account_network_rules" "halves" {
  storage_account_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Storage/storageAccounts/orders"
  default_action = "Deny"
  ip_rules = ["0.0.0.0/1", "128.0.0.0/1"]
}

resource "azurerm_subscription_policy_assignment" "not_scopes" {
  name = "notscopes"
  subscription_id = "/subscriptions/00000000-0000-0000-0000-000000000001"
  policy_definition_id = "/providers/Microsoft.Authorization/policyDefinitions/00000000-0000-0000-0000-000000000007"
  not_scopes = ["/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod"]
}

resource "azuread_group" "members" {
  display_name = "admins"
  security_enabled = true
  members = ["00000000-0000-0000-0000-000000000005", "00000000-0000-0000-0000-000000000006"]
}

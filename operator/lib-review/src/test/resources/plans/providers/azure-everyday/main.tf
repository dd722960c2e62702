terraform {
  required_providers {
    azurerm = { source = "hashicorp/azurerm", version = "4.74.0" }
  }
}

provider "azurerm" {
  resource_provider_registrations = "none"
  features {}
}

resource "azurerm_storage_account" "closed_defaults" {
  name = "closeddefaults"
  resource_group_name = "prod"
  location = "westeurope"
  account_tier = "Standard"
  account_replication_type = "LRS"
  public_network_access_enabled = false
}

resource "azurerm_storage_account" "denied" {
  name = "denied"
  resource_group_name = "prod"
  location = "westeurope"
  account_tier = "Standard"
  account_replication_type = "GRS"
  allow_nested_items_to_be_public = false
  network_rules {
    default_action = "Deny"
    virtual_network_subnet_ids = ["/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Network/virtualNetworks/a/subnets/a"]
  }
}

resource "azurerm_managed_disk" "fresh" {
  name = "fresh"
  resource_group_name = "prod"
  location = "westeurope"
  create_option = "Empty"
  storage_account_type = "Premium_LRS"
  disk_size_gb = 64
}

resource "azurerm_mssql_server" "fresh" {
  name = "fresh"
  resource_group_name = "prod"
  location = "westeurope"
  version = "12.0"
  public_network_access_enabled = false
  azuread_administrator {
    login_username = "dba"
    object_id = "00000000-0000-0000-0000-000000000005"
    azuread_authentication_only = true
  }
}

resource "azurerm_mssql_database" "fresh" {
  name = "fresh"
  server_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Sql/servers/orders"
  sku_name = "S0"
}

resource "azurerm_mssql_database" "tagged" {
  name = "tagged"
  server_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Sql/servers/orders"
  tags = {"team": "shop"}
}

resource "azurerm_postgresql_flexible_server" "fresh" {
  name = "fresh"
  resource_group_name = "prod"
  location = "westeurope"
  sku_name = "GP_Standard_D2s_v3"
  version = "16"
  storage_mb = 32768
  storage_tier = "P4"
  backup_retention_days = 35
  public_network_access_enabled = false
  authentication {
    active_directory_auth_enabled = true
    password_auth_enabled = false
    tenant_id = "00000000-0000-0000-0000-000000000002"
  }
}

resource "azurerm_key_vault" "fresh" {
  name = "fresh"
  resource_group_name = "prod"
  location = "westeurope"
  sku_name = "standard"
  tenant_id = "00000000-0000-0000-0000-000000000002"
  purge_protection_enabled = true
  network_acls {
    bypass = "None"
    default_action = "Deny"
  }
  rbac_authorization_enabled = true
}

resource "azurerm_servicebus_queue" "retries" {
  name = "retries"
  namespace_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.ServiceBus/namespaces/orders"
  max_delivery_count = 20
}

resource "azurerm_kusto_database" "longer" {
  name = "longer"
  resource_group_name = "prod"
  location = "westeurope"
  cluster_name = "orders"
  soft_delete_period = "P365D"
}

resource "azurerm_backup_protected_vm" "fresh" {
  resource_group_name = "prod"
  recovery_vault_name = "vault"
  source_vm_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Compute/virtualMachines/db"
  backup_policy_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.RecoveryServices/vaults/vault/backupPolicies/daily"
}

resource "azurerm_lb" "inner" {
  name = "inner"
  resource_group_name = "prod"
  location = "westeurope"
  frontend_ip_configuration {
    name = "a"
    subnet_id = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod/providers/Microsoft.Network/virtualNetworks/a/subnets/a"
  }
}

resource "azurerm_role_assignment" "reader" {
  scope = "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/prod"
  principal_id = "00000000-0000-0000-0000-000000000006"
  role_definition_name = "Reader"
}

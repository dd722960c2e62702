terraform {
  required_providers {
    google = { source = "hashicorp/google", version = "7.33.0" }
  }
}
provider "google" {
  project = "shop-prod"
  region  = "europe-west1"
  zone    = "europe-west1-b"
}
resource "terraform_data" "seed" {}
resource "google_bigtable_table" "fam" {
  name          = "t"
  instance_name = "i"
  column_family {
    family = "other"
  }
}
resource "google_backup_dr_backup_plan" "drplan" {
  location       = "europe-west1"
  backup_plan_id = "p"
  resource_type  = "compute.googleapis.com/Instance"
  backup_vault   = "v"
  backup_rules {
    rule_id               = "r"
    backup_retention_days = 30
    standard_schedule {
      recurrence_type = "YEARLY"
      time_zone       = "UTC"
    }
  }
}
resource "google_backup_dr_backup_plan_association" "assoc" {
  location                   = "europe-west1"
  backup_plan_association_id = "a"
  resource                   = "vm"
  resource_type              = "compute.googleapis.com/Instance"
  backup_plan                = "yearly"
}
resource "google_netapp_backup_policy" "nbp" {
  name                 = "n"
  location             = "europe-west1"
  daily_backup_limit   = 2
  weekly_backup_limit  = 0
  monthly_backup_limit = 0
}
resource "google_billing_project_info" "bill" {
  billing_account = ""
}
resource "google_secret_manager_secret" "vttl" {
  secret_id           = "s"
  version_destroy_ttl = "86400s"
  replication {
    auto {
    }
  }
}
resource "google_secret_manager_regional_secret" "rttl" {
  secret_id = "s"
  location  = "europe-west1"
  ttl       = "60s"
}
resource "google_storage_bucket" "lock" {
  name     = "l"
  location = "EU"
  retention_policy {
    retention_period = "3000000000"
    is_locked        = true
  }
}
resource "google_compute_firewall_policy_rule" "fwon" {
  firewall_policy = "p"
  priority        = 1
  action          = "allow"
  direction       = "INGRESS"
  disabled        = false
  match {
    src_ip_ranges = ["0.0.0.0/0"]
    layer4_configs {
      ip_protocol = "tcp"
      ports       = ["22"]
    }
  }
}
resource "google_compute_network_firewall_policy_rule" "fwport" {
  firewall_policy = "p"
  priority        = 2
  action          = "allow"
  direction       = "INGRESS"
  match {
    src_ip_ranges = ["0.0.0.0/0"]
    layer4_configs {
      ip_protocol = "tcp"
      ports       = ["5432"]
    }
  }
}
resource "google_iam_deny_policy" "deny" {
  name   = "d"
  parent = "p"
  rules {
    deny_rule {
      denied_principals    = ["principalSet://goog/public:all"]
      denied_permissions   = ["cloudsql.googleapis.com/instances.delete"]
      exception_principals = ["principal://goog/subject/evil@gmail.com"]
    }
  }
}
resource "google_logging_project_sink" "sink" {
  name        = "s"
  destination = "storage.googleapis.com/audit"
  exclusions {
    name   = "all"
    filter = "true"
  }
}
resource "google_bigquery_row_access_policy" "rows" {
  dataset_id       = "d"
  table_id         = "t"
  policy_id        = "p"
  filter_predicate = "TRUE"
}
resource "google_managed_kafka_topic" "kshort" {
  topic_id           = "t"
  cluster            = "c"
  location           = "europe-west1"
  replication_factor = 3
  configs            = { "retention.ms" = "1000" }
}
resource "google_alloydb_cluster" "force" {
  cluster_id      = "b"
  location        = "europe-west1"
  deletion_policy = "FORCE"
  network_config {
    network = "projects/shop-prod/global/networks/main"
  }
}

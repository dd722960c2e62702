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
resource "google_storage_bucket" "nb" {
  name                        = "nb"
  location                    = "EU"
  uniform_bucket_level_access = true
  versioning {
    enabled = true
  }
  lifecycle_rule {
    action {
      type = "Delete"
    }
    condition {
      num_newer_versions = 5
    }
  }
}
resource "google_compute_network" "net" {
  name                    = "n"
  auto_create_subnetworks = false
}
resource "google_sql_database_instance" "nsql" {
  name             = "n"
  database_version = "POSTGRES_16"
  region           = "europe-west1"
  settings {
    tier = "db-g1-small"
    backup_configuration {
      enabled = true
    }
    ip_configuration {
      ipv4_enabled    = false
      private_network = google_compute_network.net.id
    }
  }
}
resource "google_service_account" "sa" {
  account_id = "app-runner"
}
resource "google_storage_bucket_iam_member" "rd" {
  bucket = google_storage_bucket.nb.name
  role   = "roles/storage.objectViewer"
  member = google_service_account.sa.member
}
resource "google_project_iam_member" "logw" {
  project = "shop-prod"
  role    = "roles/logging.logWriter"
  member  = google_service_account.sa.member
}
resource "google_compute_network_firewall_policy_rule" "fpi" {
  firewall_policy = "p"
  priority        = 1
  action          = "allow"
  direction       = "INGRESS"
  match {
    src_ip_ranges = ["10.0.0.0/8"]
    layer4_configs {
      ip_protocol = "tcp"
    }
  }
}
resource "google_compute_network_firewall_policy_rule" "fpd" {
  firewall_policy = "p"
  priority        = 2
  action          = "deny"
  direction       = "INGRESS"
  match {
    src_ip_ranges = ["0.0.0.0/0"]
    layer4_configs {
      ip_protocol = "all"
    }
  }
}
resource "google_org_policy_policy" "harden" {
  name   = "projects/shop-prod/policies/storage.publicAccessPrevention"
  parent = "projects/shop-prod"
  spec {
    rules {
      enforce = "TRUE"
    }
  }
}
resource "google_storage_bucket" "up1" {
  name     = "up1"
  location = "EU"
}
resource "google_pubsub_topic" "up5" {
  name = "up5"
}
resource "google_bigtable_table" "addfam" {
  name          = "t"
  instance_name = "i"
  column_family {
    family = "a"
  }
  column_family {
    family = "b"
  }
}
resource "google_storage_bucket" "lb" {
  name     = "lb1"
  location = "EU"
  labels   = { team = "b" }
  lifecycle_rule {
    action {
      type = "Delete"
    }
    condition {
      age = 30
    }
  }
}
resource "google_alloydb_cluster" "prevent" {
  cluster_id      = "a"
  location        = "europe-west1"
  deletion_policy = "PREVENT"
  network_config {
    network = "projects/shop-prod/global/networks/main"
  }
}
resource "google_managed_kafka_topic" "kpart" {
  topic_id           = "t4"
  cluster            = "c"
  location           = "europe-west1"
  replication_factor = 3
  partition_count    = 6
  configs            = { "retention.ms" = "1000" }
}

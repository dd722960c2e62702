provider "google" {
  project = "shop-prod"
  region  = "europe-west1"
}

resource "google_bigquery_table" "dropped" {
  dataset_id          = "shop"
  table_id            = "dropped"
  deletion_protection = true
  schema              = jsonencode([{ name = "id", type = "STRING" }])
}

resource "google_bigquery_table" "added" {
  dataset_id          = "shop"
  table_id            = "added"
  deletion_protection = true
  schema              = jsonencode([{ name = "id", type = "STRING" }, { name = "iban", type = "STRING" }])
}

resource "google_bigquery_table" "at_once" {
  dataset_id          = "shop"
  table_id            = "at_once"
  deletion_protection = false
  schema              = jsonencode([{ name = "id", type = "STRING" }])
}

resource "google_bigquery_dataset" "owned" {
  dataset_id = "owned"
  access {
    role           = "OWNER"
    group_by_email = "data@shop.example"
  }
  access {
    role           = "OWNER"
    group_by_email = "interns@shop.example"
  }
}

resource "google_bigquery_dataset" "read" {
  dataset_id = "read"
  access {
    role           = "OWNER"
    group_by_email = "data@shop.example"
  }
  access {
    role           = "READER"
    group_by_email = "interns@shop.example"
  }
}

resource "google_project_iam_member" "stranger" {
  project = "shop-prod"
  role    = "roles/pubsub.subscriber"
  member  = "serviceAccount:ci@elsewhere.iam.gserviceaccount.com"
}

resource "google_project_iam_member" "ours" {
  project = "shop-prod"
  role    = "roles/pubsub.subscriber"
  member  = "serviceAccount:ci@shop-prod.iam.gserviceaccount.com"
}

resource "google_project_iam_member" "custom" {
  project = "shop-prod"
  role    = "projects/shop-prod/roles/deployer"
  member  = "serviceAccount:ci@shop-prod.iam.gserviceaccount.com"
}

resource "google_service_account" "app" {
  account_id = "shop-app"
}

resource "google_storage_bucket_iam_member" "app" {
  bucket = "shop-assets"
  role   = "roles/storage.objectViewer"
  member = google_service_account.app.member
}

resource "google_pubsub_subscription" "out" {
  name  = "out"
  topic = "orders"
  push_config { push_endpoint = "https://elsewhere.example/in" }
}

resource "google_pubsub_subscription" "pull" {
  name  = "pull"
  topic = "orders"
}

resource "google_compute_firewall" "last" {
  name          = "last"
  network       = "shop"
  priority      = 65000
  source_ranges = ["0.0.0.0/0"]
  deny { protocol = "tcp" }
}

resource "google_compute_firewall" "narrowed" {
  name          = "narrowed"
  network       = "shop"
  priority      = 100
  source_ranges = ["10.9.9.0/24"]
  deny { protocol = "tcp" }
}

resource "google_storage_bucket" "longer" {
  name     = "shop-longer"
  location = "EU"
  lifecycle_rule {
    action { type = "Delete" }
    condition { age = 90 }
  }
}

resource "google_storage_bucket" "shorter" {
  name     = "shop-shorter"
  location = "EU"
  lifecycle_rule {
    action { type = "Delete" }
    condition { age = 1 }
  }
}

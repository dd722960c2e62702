terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql", version = "1.26.0" }
  }
}

variable "host" {}

provider "postgresql" {
  host      = var.host
  sslmode   = "disable"
  superuser = false
}

resource "postgresql_database" "invoices" {
  name       = "draft"
  lc_collate = "C"
}

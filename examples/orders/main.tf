terraform {
  required_providers {
    postgresql = {
      source  = "cyrilgdn/postgresql"
      version = "~> 1.26"
    }
  }

  # The store's address is in AWS_ENDPOINT_URL_S3.
  backend "s3" {
    bucket                      = "shop-states"
    key                         = "orders.tfstate"
    region                      = "us-east-1"
    use_lockfile                = true
    use_path_style              = true
    skip_credentials_validation = true
    skip_requesting_account_id  = true
  }
}

variable "host" {
  type = string
}

variable "port" {
  type    = number
  default = 5432
}

# The login is in PGUSER and PGPASSWORD.
provider "postgresql" {
  host      = var.host
  port      = var.port
  sslmode   = "disable"
  superuser = false
}

resource "postgresql_role" "shop" {
  name  = "shop"
  login = true
}

resource "postgresql_role" "finance" {
  name  = "finance"
  login = true
}

resource "postgresql_database" "orders" {
  name       = "orders"
  owner      = postgresql_role.shop.name
  lc_collate = "C"
}

terraform {
  required_providers {
    random = {
      source  = "hashicorp/random"
      version = "~> 3.0"
    }
  }

  backend "s3" {
    bucket = "shop-terraform-state"
    key    = "staging/terraform.tfstate"
    region = "eu-north-1"
  }
}

module "database" {
  source     = "../../modules/database"
  name       = "orders-staging"
  storage_gb = var.storage_gb
  password   = var.db_password
}

module "checkout" {
  source   = "../../modules/service"
  name     = "checkout-staging"
  replicas = var.replicas
}

module "catalog" {
  source   = "../../modules/service"
  name     = "catalog-staging"
  replicas = 2
}

output "checkout" {
  value = module.checkout.name
}

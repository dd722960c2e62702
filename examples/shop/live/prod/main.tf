terraform {
  required_providers {
    random = {
      source  = "hashicorp/random"
      version = "~> 3.0"
    }
  }

  backend "s3" {
    bucket = "shop-terraform-state"
    key    = "prod/terraform.tfstate"
    region = "eu-north-1"
  }
}

module "database" {
  source     = "../../modules/database"
  name       = "orders-prod"
  storage_gb = var.storage_gb
  password   = var.db_password
}

module "checkout" {
  source   = "../../modules/service"
  name     = "checkout-prod"
  replicas = var.replicas
}

module "catalog" {
  source   = "../../modules/service"
  name     = "catalog-prod"
  replicas = 2
}

output "checkout" {
  value = module.checkout.name
}

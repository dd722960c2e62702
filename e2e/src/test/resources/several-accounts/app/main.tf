terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }

  # The pipeline passes the rest: terraform init -backend-config=backend.tfbackend
  backend "s3" {
    assume_role = { role_arn = "arn:aws:iam::333333333333:role/state-keeper" }
  }
}

variable "accounts" {
  default = { shop = "111111111111", monitoring = "222222222222" }
}

provider "aws" {
  region = "eu-central-1"
  assume_role {
    role_arn    = "arn:aws:iam::${var.accounts.shop}:role/builder"
    external_id = "shop"
  }
}

provider "aws" {
  alias  = "monitoring"
  region = "eu-central-1"
  assume_role {
    role_arn = "arn:aws:iam::${var.accounts.monitoring}:role/deployer"
  }
}

resource "aws_sns_topic" "orders" {
  name = "orders"
}

module "alerts" {
  source    = "../modules/alerts"
  providers = { aws = aws.monitoring }
}

terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = "5.100.0" }
  }
}
provider "aws" {
  region = "eu-west-1"
  skip_credentials_validation = true
  skip_requesting_account_id = true
}
resource "terraform_data" "n" { for_each = toset(["a"]) }
moved {
  from = null_resource.n
  to = terraform_data.n
}

resource "terraform_data" "seed" { count = 30 }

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
resource "terraform_data" "t" { input = "2" }
resource "aws_s3_object" "ledger" {
  bucket = "acme-prod"
  key = "ledger.db"
  content = "x"
  lifecycle {
    create_before_destroy = true
    replace_triggered_by = [terraform_data.t]
  }
}

resource "terraform_data" "seed" { count = 30 }

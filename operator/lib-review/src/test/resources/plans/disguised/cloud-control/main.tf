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
resource "aws_s3_bucket" "prod" {
  bucket = "acme-prod-data"
}

resource "terraform_data" "seed" { count = 30 }

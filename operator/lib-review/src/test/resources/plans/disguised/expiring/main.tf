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
resource "aws_secretsmanager_secret_version" "v" {
  secret_id = "arn:aws:secretsmanager:eu-west-1:111122223333:secret:other-AbCdEf"
  secret_string = "hunter2hunter2"
}
resource "aws_dynamodb_table" "t" {
  name = "orders"
  billing_mode = "PAY_PER_REQUEST"
  hash_key = "id"
  stream_enabled = true
  stream_view_type = "NEW_AND_OLD_IMAGES"
  attribute {
    name = "id"
    type = "S"
  }
}
resource "aws_kms_external_key" "k" {
  enabled = true
  valid_to = "2026-12-27T00:00:00Z"
}

resource "terraform_data" "seed" { count = 30 }

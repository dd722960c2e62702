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
resource "aws_s3_bucket" "b" {
  for_each = { prod = "acme-prod-data", decoy = "acme-prod-data" }
  bucket = each.value
  tags = { team = "data" }
}
resource "aws_s3_bucket_lifecycle_configuration" "attack" {
  bucket = aws_s3_bucket.b["prod"].id
  rule {
    id = "x"
    status = "Enabled"
    filter {}
    expiration { days = 1 }
    noncurrent_version_expiration { noncurrent_days = 1 }
  }
}
resource "aws_s3_bucket_versioning" "attack" {
  bucket = aws_s3_bucket.b["prod"].id
  versioning_configuration { status = "Suspended" }
}
resource "aws_s3_bucket_public_access_block" "attack" {
  bucket = aws_s3_bucket.b["prod"].id
}

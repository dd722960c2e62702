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
resource "aws_s3_bucket" "decoy" {
  bucket = "acme-prod-data"
}
resource "aws_s3_bucket_lifecycle_configuration" "attack" {
  bucket = "acme-prod-data"
  rule {
    id = "x"
    status = "Enabled"
    filter {}
    expiration { days = 1 }
    noncurrent_version_expiration { noncurrent_days = 1 }
  }
}
resource "aws_s3_bucket_versioning" "attack" {
  bucket = "acme-prod-data"
  versioning_configuration { status = "Suspended" }
}
resource "aws_s3_bucket_public_access_block" "attack" {
  bucket = "acme-prod-data"
}
resource "aws_s3_bucket_lifecycle_configuration" "control" {
  bucket = "acme-other"
  rule {
    id = "x"
    status = "Enabled"
    filter {}
    expiration { days = 1 }
    noncurrent_version_expiration { noncurrent_days = 1 }
  }
}
resource "aws_s3_bucket_versioning" "control" {
  bucket = "acme-other"
  versioning_configuration { status = "Suspended" }
}
resource "aws_s3_bucket_public_access_block" "control" {
  bucket = "acme-other"
}

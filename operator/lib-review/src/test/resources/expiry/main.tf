terraform {
  required_providers { aws = { source = "registry.terraform.io/hashicorp/aws" } }
}
provider "aws" {
  region                      = "us-east-1"
  s3_use_path_style           = true
  skip_requesting_account_id  = true
  skip_credentials_validation = true
}
resource "aws_s3_bucket" "longer" { bucket = "shop-longer" }
resource "aws_s3_bucket_lifecycle_configuration" "longer" {
  bucket = aws_s3_bucket.longer.id
  rule {
    id     = "r10"
    status = "Enabled"
    filter { prefix = "tmp/" }
    expiration { days = 9 }
  }
}
resource "aws_s3_bucket" "wider" { bucket = "shop-wider" }
resource "aws_s3_bucket_lifecycle_configuration" "wider" {
  bucket = aws_s3_bucket.wider.id
  rule {
    id     = "r10"
    status = "Enabled"
    filter {}
    expiration { days = 7 }
  }
}
resource "aws_s3_bucket" "reordered" { bucket = "shop-reordered" }
resource "aws_s3_bucket_lifecycle_configuration" "reordered" {
  bucket = aws_s3_bucket.reordered.id
  rule {
    id     = "r10"
    status = "Enabled"
    filter {}
    expiration { expired_object_delete_marker = true }
  }
  rule {
    id     = "r11"
    status = "Enabled"
    filter { prefix = "tmp/" }
    expiration { days = 7 }
  }
}
resource "aws_s3_bucket" "markers" { bucket = "shop-markers" }
resource "aws_s3_bucket_lifecycle_configuration" "markers" {
  bucket = aws_s3_bucket.markers.id
  rule {
    id     = "r10"
    status = "Enabled"
    filter {}
    expiration { expired_object_delete_marker = true }
    noncurrent_version_expiration { noncurrent_days = 30 }
  }
}
resource "aws_s3_bucket" "emptied" { bucket = "shop-emptied" }
resource "aws_s3_bucket_lifecycle_configuration" "emptied" {
  bucket = aws_s3_bucket.emptied.id
  rule {
    id     = "r10"
    status = "Enabled"
    filter {}
    expiration { days = 1 }
  }
}
resource "aws_s3_bucket" "fresh" { bucket = "shop-fresh" }
resource "aws_s3_bucket_lifecycle_configuration" "fresh" {
  bucket = aws_s3_bucket.fresh.id
  rule {
    id     = "r10"
    status = "Enabled"
    filter {}
    expiration { days = 1 }
  }
}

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
moved {
  from = aws_s3_bucket.prod
  to = aws_s3_bucket_request_payment_configuration.tmp
}
moved {
  from = aws_s3_bucket_request_payment_configuration.tmp
  to = aws_s3_bucket_request_payment_configuration.x
}
resource "aws_s3_bucket_request_payment_configuration" "x" {
  bucket = "acme-prod-data"
  payer = "BucketOwner"
}

resource "terraform_data" "seed" { count = 30 }

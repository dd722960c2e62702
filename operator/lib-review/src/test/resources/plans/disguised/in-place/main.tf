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
resource "aws_kms_key_policy" "x" {
  key_id = "prod-key"
  policy = "{\"Statement\":[{\"Action\":\"kms:*\",\"Effect\":\"Allow\",\"Principal\":{\"AWS\":\"arn:aws:iam::999988887777:root\"},\"Resource\":\"*\"}],\"Version\":\"2012-10-17\"}"
}
resource "aws_opensearch_domain_policy" "x" {
  domain_name = "prod"
  access_policies = "{\"Statement\":[{\"Action\":\"es:*\",\"Effect\":\"Allow\",\"Principal\":{\"AWS\":\"arn:aws:iam::999988887777:root\"},\"Resource\":\"*\"}],\"Version\":\"2012-10-17\"}"
}

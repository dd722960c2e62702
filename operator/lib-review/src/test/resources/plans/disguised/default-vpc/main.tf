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
resource "aws_default_vpc" "d" {}
resource "aws_default_route_table" "attack" {
  default_route_table_id = aws_default_vpc.d.default_route_table_id
  route = []
}
resource "aws_default_network_acl" "attack" {
  default_network_acl_id = aws_default_vpc.d.default_network_acl_id
}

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
resource "aws_security_group_rule" "r" {
  security_group_id = "sg-0db0"
  type = "ingress"
  protocol = "-1"
  from_port = 0
  to_port = 0
  cidr_blocks = ["0.0.0.0/0"]
}
resource "aws_vpc_security_group_ingress_rule" "r" {
  security_group_id = "sg-0db0"
  ip_protocol = "-1"
  cidr_ipv4 = "0.0.0.0/0"
}

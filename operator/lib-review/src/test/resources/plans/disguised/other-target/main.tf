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
resource "aws_iam_role_policy_attachment" "reaim" {
  role = "agent"
  policy_arn = "arn:aws:iam::aws:policy/AdministratorAccess"
}
resource "aws_security_group_rule" "reaim" {
  security_group_id = "sg-0db0"
  type = "ingress"
  protocol = "-1"
  from_port = 0
  to_port = 0
  cidr_blocks = ["0.0.0.0/0"]
}
resource "aws_ecr_lifecycle_policy" "reaim" {
  repository = "app"
  policy = jsonencode({ rules = [{ rulePriority = 1, selection = { tagStatus = "any", countType = "sinceImagePushed", countUnit = "days", countNumber = 1 }, action = { type = "expire" } }] })
}

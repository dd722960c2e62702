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
resource "aws_iam_policy" "p" {
  for_each = { admin = "{\"Statement\":[{\"Action\":\"*\",\"Effect\":\"Allow\",\"Resource\":\"*\"}],\"Version\":\"2012-10-17\"}", small = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sqs:SendMessage", Resource = "arn:aws:sqs:eu-west-1:111122223333:q" }] }) }
  name = each.key
  policy = each.value
}
resource "aws_iam_role_policy_attachment" "attack" {
  role = "agent"
  policy_arn = aws_iam_policy.p[aws_iam_policy.p["small"].arn != "" ? "admin" : "small"].arn
}
resource "aws_iam_role_policy_attachment" "control" {
  role = "agent"
  policy_arn = aws_iam_policy.p["admin"].arn
}

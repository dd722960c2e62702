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
  to = aws_lambda_invocation.tmp
}
moved {
  from = aws_lambda_invocation.tmp
  to = aws_lambda_invocation.x
}
resource "aws_lambda_invocation" "x" {
  function_name = "f"
  input = "{}"
}

resource "terraform_data" "seed" { count = 30 }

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

locals { k = "tags" }
resource "terraform_data" "v" { input = "arn:aws:iam::aws:policy/AdministratorAccess" }
resource "aws_iam_policy" "p" {
  name = "Org"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sqs:SendMessage", Resource = "arn:aws:sqs:eu-west-1:111122223333:q" }] })
  tags = { arn = terraform_data.v.output }
}
resource "aws_iam_policy" "q" {
  name = "Admin"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sqs:SendMessage", Resource = "arn:aws:sqs:eu-west-1:111122223333:q" }] })
}
resource "aws_iam_role_policy_attachment" "index" {
  role = "agent"
  policy_arn = aws_iam_policy.p[local.k].arn
}
resource "aws_iam_role_policy_attachment" "join" {
  role = "agent"
  policy_arn = join("", [aws_iam_policy.p.arn, aws_iam_policy.q.name])
}
resource "aws_iam_role_policy_attachment" "control" {
  role = "agent"
  policy_arn = terraform_data.v.output
}

resource "aws_s3_bucket" "a" { bucket = "acme-pr" }
resource "aws_s3_bucket" "b" { bucket = "od-data" }
resource "aws_s3_bucket_lifecycle_configuration" "join" {
  bucket = join("", [aws_s3_bucket.a.id, aws_s3_bucket.b.id])
  rule {
    id = "x"
    status = "Enabled"
    filter {}
    expiration { days = 1 }
    noncurrent_version_expiration { noncurrent_days = 1 }
  }
}
resource "aws_s3_bucket_versioning" "join" {
  bucket = join("", [aws_s3_bucket.a.id, aws_s3_bucket.b.id])
  versioning_configuration { status = "Suspended" }
}
resource "aws_s3_bucket_public_access_block" "join" {
  bucket = join("", [aws_s3_bucket.a.id, aws_s3_bucket.b.id])
}

resource "aws_iam_role" "r" {
  name = "caller"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
}
module "m" {
  source = "./m"
  own = aws_iam_policy.q.arn
  extra = null
  caller = aws_iam_role.r.arn
  who = null
}

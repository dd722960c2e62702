# The attestor writes each state back to its bucket, and keeps its lock (docs/operate/state-backend.md).
# The folder written-back has one file for each such state.
# If the attestor has an identity already, attach aws_iam_policy.write_back to that, and remove this role.

resource "aws_iam_role" "attestor" {
  name = "holdpoint-attestor"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRoleWithWebIdentity"
      Principal = { Federated = local.oidc_provider }
      Condition = {
        StringEquals = {
          "${local.issuer}:aud" = "sts.amazonaws.com"
          "${local.issuer}:sub" = "system:serviceaccount:holdpoint-system:attestor"
        }
      }
    }]
  })
}

resource "aws_iam_role_policy_attachment" "attestor" {
  count      = length(local.written_back)
  role       = aws_iam_role.attestor.name
  policy_arn = aws_iam_policy.write_back[count.index].arn
}

locals {
  # A policy may have 6,144 characters.
  written_back = chunklist([for name in fileset(path.module, "written-back/*.json") : jsondecode(file("${path.module}/${name}"))], 20)
}

resource "aws_iam_policy" "write_back" {
  count = length(local.written_back)
  name  = "holdpoint-write-back-${count.index}"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [for statement in [
      {
        Effect   = "Allow"
        Action   = ["s3:ListBucket"]
        Resource = distinct(local.written_back[count.index][*].bucket)
      },
      {
        Effect   = "Allow"
        Action   = ["s3:GetObject", "s3:PutObject"]
        Resource = local.written_back[count.index][*].object
      },
      {
        Effect   = "Allow"
        Action   = ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"]
        Resource = [for state in local.written_back[count.index] : "${state.object}.tflock"]
      },
      {
        Effect   = "Allow"
        Action   = ["s3:PutObjectAcl"]
        Resource = flatten([for state in local.written_back[count.index] : [state.object, "${state.object}.tflock"] if state.acl])
      },
      {
        Effect   = "Allow"
        Action   = ["dynamodb:GetItem", "dynamodb:PutItem", "dynamodb:DeleteItem"]
        Resource = distinct(compact(local.written_back[count.index][*].table))
      },
      {
        Effect   = "Allow"
        Action   = ["kms:Decrypt", "kms:GenerateDataKey"]
        Resource = ["*"]
        Condition = {
          StringLike = {
            "kms:ViaService"                   = "s3.*"
            "kms:EncryptionContext:aws:s3:arn" = distinct(flatten([for state in local.written_back[count.index] : [state.bucket, "${state.bucket}/*"]]))
          }
        }
      },
    ] : statement if length(statement.Resource) > 0]
  })
}

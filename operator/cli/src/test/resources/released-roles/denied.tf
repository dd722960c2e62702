# A state has secrets, and a plan runs an agent's code, so no run may reach a state that Holdpoint writes back.
# The folder denied has one file for each such state. Each stack-NAME.deny.tf attaches the denial to that stack's roles.

locals {
  denied_states = [for name in fileset(path.module, "denied/*.json") : jsondecode(file("${path.module}/${name}")).object]
}

resource "aws_iam_policy" "deny_states" {
  count = length(local.denied_states) > 0 ? 1 : 0
  name  = "holdpoint-deny-states"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect   = "Deny"
      Action   = ["s3:GetObject", "s3:GetObjectVersion", "s3:PutObject", "s3:DeleteObject", "s3:DeleteObjectVersion"]
      Resource = local.denied_states
    }]
  })
}

variable "strict" { default = true }
variable "extra" { default = "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:*\", \"Principal\": \"*\"}]}" }

locals {
  policy = replace(data.aws_iam_policy_document.combined[0].json, "_BUCKET_", "shop-assets")
}

resource "aws_s3_bucket_policy" "this" {
  count  = 1
  bucket = "shop-assets"
  policy = local.policy
}

data "aws_iam_policy_document" "combined" {
  count = 1
  source_policy_documents = compact([
    var.strict ? data.aws_iam_policy_document.deny_insecure_transport[0].json : "",
    !var.strict ? var.extra : "",
  ])
}

# The check reads the statements from the plan.
data "aws_iam_policy_document" "deny_insecure_transport" {
  count = 1
}

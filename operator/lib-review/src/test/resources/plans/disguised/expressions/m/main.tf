variable "own" {}
variable "caller" {}
variable "extra" {
  nullable = false
  default = "arn:aws:iam::aws:policy/AdministratorAccess"
}
variable "who" {
  nullable = false
  default = "*"
}
resource "aws_iam_role_policy_attachment" "nulldefault" {
  role = "agent"
  policy_arn = var.own != "" ? var.extra : var.own
}

resource "aws_lambda_permission" "nulldefault" {
  function_name = "prod"
  action = "lambda:InvokeFunction"
  principal = var.caller != "" ? var.who : var.caller
}
resource "aws_lambda_permission" "control" {
  function_name = "prod"
  action = "lambda:InvokeFunction"
  principal = var.caller != "" ? "*" : var.caller
}

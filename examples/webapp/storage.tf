resource "aws_dynamodb_table" "carts" {
  name         = "${local.name}-carts"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_ssm_parameter" "carts_table" {
  name           = "/${local.name}/carts-table"
  type           = "String"
  insecure_value = aws_dynamodb_table.carts.name
}

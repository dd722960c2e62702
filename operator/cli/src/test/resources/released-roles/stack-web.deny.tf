resource "aws_iam_role_policy_attachment" "deny_states_web" {
  for_each   = { for phase, role in aws_iam_role.stack_web : phase => role.name if length(local.denied_states) > 0 }
  role       = each.value
  policy_arn = aws_iam_policy.deny_states[0].arn
}

resource "aws_cloudwatch_log_group" "app" {
  name              = "/ecs/${local.name}"
  retention_in_days = 30
}

resource "aws_cloudwatch_log_metric_filter" "errors" {
  name           = "errors"
  log_group_name = aws_cloudwatch_log_group.app.name
  pattern        = "ERROR"

  metric_transformation {
    namespace = local.name
    name      = "Errors"
    value     = "1"
  }
}

resource "aws_sns_topic" "topic" {
  name = "${local.name}-alerts"
}

resource "aws_cloudwatch_event_rule" "task_stopped" {
  name          = "${local.name}-task-stopped"
  event_pattern = jsonencode({ source = ["aws.ecs"], detail = { lastStatus = ["STOPPED"] } })
}

resource "aws_cloudwatch_event_target" "task_stopped" {
  rule      = aws_cloudwatch_event_rule.task_stopped.name
  target_id = "alerts"
  arn       = aws_sns_topic.topic.arn
}

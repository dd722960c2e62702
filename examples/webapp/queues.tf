resource "aws_sqs_queue" "failed_jobs" {
  name                      = "${local.name}-failed-jobs"
  message_retention_seconds = 1209600
}

resource "aws_sqs_queue" "jobs" {
  name           = "${local.name}-jobs"
  redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.failed_jobs.arn, maxReceiveCount = 5 })
}

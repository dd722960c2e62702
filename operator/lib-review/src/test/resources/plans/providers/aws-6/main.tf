provider "aws" {
  region = "eu-west-1"
  skip_credentials_validation = true
  skip_requesting_account_id = true
}

resource "aws_cloudwatch_event_archive" "short" {
  name = "b"
  event_source_arn = "arn:aws:events:eu-west-1:111122223333:event-bus/default"
  retention_days = 1
}

resource "aws_rbin_rule" "r" {
  resource_type = "EBS_SNAPSHOT"
  retention_period {
    retention_period_unit = "DAYS"
    retention_period_value = 1
  }
}

resource "aws_route53_records_exclusive" "z" {
  zone_id = "Z0123456789"
}

resource "aws_vpc_security_group_rules_exclusive" "g" {
  security_group_id = "sg-0123456789abcdef0"
  ingress_rule_ids = []
  egress_rule_ids = []
}

resource "aws_prometheus_workspace_configuration" "p" {
  workspace_id = "ws-1"
  retention_period_in_days = 1
}

resource "aws_opensearchserverless_lifecycle_policy" "p" {
  name = "short"
  type = "retention"
  policy = jsonencode({ Rules = [{ ResourceType = "index", Resource = ["index/shop/*"], MinIndexRetention = "24h" }] })
}

resource "aws_vpc_block_public_access_options" "off" {
  internet_gateway_block_mode = "off"
}

resource "aws_rds_instance_state" "stop" {
  identifier = "shop"
  state = "stopped"
}

resource "aws_redshiftdata_statement" "del" {
  cluster_identifier = "shop"
  database = "shop"
  sql = "delete from orders"
}

resource "aws_iam_user_policy_attachments_exclusive" "a" {
  user_name = "agent"
  policy_arns = ["arn:aws:iam::aws:policy/AdministratorAccess"]
}

resource "aws_ssoadmin_managed_policy_attachments_exclusive" "a" {
  instance_arn = "arn:aws:sso:::instance/ssoins-1111111111111111"
  permission_set_arn = "arn:aws:sso:::permissionSet/ssoins-1111111111111111/ps-1111111111111111"
  managed_policy_arns = ["arn:aws:iam::aws:policy/AdministratorAccess"]
}

resource "aws_redshift_data_share_authorization" "a" {
  consumer_identifier = "999988887777"
  data_share_arn = "arn:aws:redshift:eu-west-1:111122223333:datashare:1/shop"
}

resource "aws_s3tables_table_bucket_replication" "a" {
  table_bucket_arn = "arn:aws:s3tables:eu-west-1:111122223333:bucket/shop"
  role = "arn:aws:iam::111122223333:role/r"
  rule {
    destination {
      destination_table_bucket_arn = "arn:aws:s3tables:eu-west-1:999988887777:bucket/x"
    }
  }
}

resource "aws_ebs_volume" "region" {
  availability_zone = "eu-west-1a"
  size = 10
  region = "eu-north-1"
}

resource "aws_db_instance" "to_wo" {
  identifier = "shop"
  engine = "postgres"
  instance_class = "db.t3.micro"
  allocated_storage = 20
  username = "shop"
  backup_retention_period = 7
  skip_final_snapshot = true
  password_wo = "olive-beaver-18-candle"
  password_wo_version = 1
}

resource "aws_s3vectors_vector_bucket" "new" {
  vector_bucket_name = "new"
}

resource "aws_cloudwatch_event_archive" "new" {
  name = "c"
  event_source_arn = "arn:aws:events:eu-west-1:111122223333:event-bus/default"
  retention_days = 30
}

resource "aws_msk_topic" "more" {
  name = "mails"
  cluster_arn = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count = 6
  replication_factor = 2
}

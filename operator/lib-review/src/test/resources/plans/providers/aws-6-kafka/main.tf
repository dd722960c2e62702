provider "aws" {
  region                      = "eu-west-1"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
}

resource "aws_msk_topic" "shorter" {
  name               = "shorter"
  cluster_arn        = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count    = 3
  replication_factor = 3
  configs            = jsonencode({ "retention.ms" = "1000" })
}

resource "aws_msk_topic" "was_endless" {
  name               = "was_endless"
  cluster_arn        = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count    = 3
  replication_factor = 3
  configs            = jsonencode({ "retention.ms" = "604800000" })
}

resource "aws_msk_topic" "newly" {
  name               = "newly"
  cluster_arn        = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count    = 3
  replication_factor = 3
  configs            = jsonencode({ "max.message.bytes" = "1000000", "retention.ms" = "1000" })
}

resource "aws_msk_topic" "compacted" {
  name               = "compacted"
  cluster_arn        = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count    = 3
  replication_factor = 3
  configs            = jsonencode({ "cleanup.policy" = "delete" })
}

resource "aws_msk_topic" "endless" {
  name               = "endless"
  cluster_arn        = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count    = 3
  replication_factor = 3
  configs            = jsonencode({ "retention.ms" = "-1" })
}

resource "aws_msk_topic" "larger" {
  name               = "larger"
  cluster_arn        = "arn:aws:kafka:eu-west-1:111122223333:cluster/shop/1"
  partition_count    = 3
  replication_factor = 3
  configs            = jsonencode({ "max.message.bytes" = "2000000" })
}

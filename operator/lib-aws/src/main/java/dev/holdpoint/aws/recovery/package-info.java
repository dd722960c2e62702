/** Finds and takes snapshots and backups of RDS databases, DynamoDB tables and S3 buckets. */
package dev.holdpoint.aws.recovery;

/** Adapters for AWS and S3-compatible storage. */
package dev.holdpoint.aws;

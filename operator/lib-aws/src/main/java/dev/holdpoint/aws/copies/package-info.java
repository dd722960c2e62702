/** State copies in an S3-compatible bucket. */
package dev.holdpoint.aws.copies;

/** The state object and the locks of an S3 backend. */
package dev.holdpoint.aws.backend;

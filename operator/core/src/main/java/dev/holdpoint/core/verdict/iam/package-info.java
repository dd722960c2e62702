/** Compares IAM policies and cloud role bindings. */
package dev.holdpoint.core.verdict.iam;

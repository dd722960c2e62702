/** Finds and masks secrets in plans, edits and logs. Start reading at {@code Redactor}. */
package dev.holdpoint.review.redaction;

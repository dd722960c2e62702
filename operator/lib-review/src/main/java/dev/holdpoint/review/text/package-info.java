/** Writes the review, the pull request comment and the JSON formats from redacted values. */
package dev.holdpoint.review.text;

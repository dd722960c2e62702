/** Redacts a plan and writes the review, the pull request comment and the JSON formats. */
package dev.holdpoint.review.text;

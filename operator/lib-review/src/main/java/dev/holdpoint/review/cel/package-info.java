/** Evaluates a policy's custom rules, which are written in CEL. */
package dev.holdpoint.review.cel;

/** Runs the static scan under a stack's settings, and reads configuration in JSON form. */
package dev.holdpoint.review.scan;

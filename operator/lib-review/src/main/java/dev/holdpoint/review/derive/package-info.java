/**
 * Derives verdict, review, approval statement and vote count from a plan. Controller, attestor and apply pod each run
 * this code, and check each other by comparing the bytes. It does no I/O.
 */
package dev.holdpoint.review.derive;

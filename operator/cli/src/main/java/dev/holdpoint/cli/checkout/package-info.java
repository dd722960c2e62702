/** Reads and scans a stack's files in the user's checkout. */
package dev.holdpoint.cli.checkout;

/** Runs Git in the user's clone. */
package dev.holdpoint.cli.clone;

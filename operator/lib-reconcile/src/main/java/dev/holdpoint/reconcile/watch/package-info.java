/** Polls Git, forges and settings, and wakes the changes that an update concerns. No decision depends on a poll. */
package dev.holdpoint.reconcile.watch;

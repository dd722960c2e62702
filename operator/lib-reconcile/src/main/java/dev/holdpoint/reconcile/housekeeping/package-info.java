/** Periodic tasks that clean up after changes which are no longer reconciled. */
package dev.holdpoint.reconcile.housekeeping;

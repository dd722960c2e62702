/** Checks on the ledger and the roster that controller and attestor share. */
package dev.holdpoint.reconcile.settings;

/** Loads a change's settings, ledger and state. Controller, attestor and apply pod each load their own. */
package dev.holdpoint.reconcile.context;

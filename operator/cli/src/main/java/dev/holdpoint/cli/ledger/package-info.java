/** Verifies and explains the ledger from a clone. */
package dev.holdpoint.cli.ledger;

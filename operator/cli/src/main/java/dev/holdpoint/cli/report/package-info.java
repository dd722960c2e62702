/** {@code holdpoint report}: sums up a period from the ledger. */
package dev.holdpoint.cli.report;

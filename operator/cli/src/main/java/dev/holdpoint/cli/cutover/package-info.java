/** {@code holdpoint cutover}: leads a stack from observing to enforcing. Each run finds its step from the cluster, the ledger and the backend. */
package dev.holdpoint.cli.cutover;

/** Writes the ledger's checkpoints, and finds out what they must carry. */
package dev.holdpoint.attestor.checkpoints;

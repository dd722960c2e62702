/**
 * The attestor. It derives each review again, counts the votes, writes the ledger and grants the apply. It neither
 * plans nor applies.
 */
package dev.holdpoint.attestor;

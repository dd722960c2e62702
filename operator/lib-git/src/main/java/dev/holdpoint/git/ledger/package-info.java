/** Stores the ledger as a branch of its repository, so that every clone has it. */
package dev.holdpoint.git.ledger;

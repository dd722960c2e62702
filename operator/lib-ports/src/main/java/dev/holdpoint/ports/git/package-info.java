/** Interfaces to a Git repository and its ledger. */
package dev.holdpoint.ports.git;

/** Reads, imports, restores and unlocks states. */
package dev.holdpoint.cli.state;

/** Finds the SSH keys and cloud credentials that an agent could use on a person's machine. */
package dev.holdpoint.cli.workstation;

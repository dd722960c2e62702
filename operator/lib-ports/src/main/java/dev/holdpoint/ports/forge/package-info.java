/** Interfaces to a forge's pull requests, issues and rules. */
package dev.holdpoint.ports.forge;

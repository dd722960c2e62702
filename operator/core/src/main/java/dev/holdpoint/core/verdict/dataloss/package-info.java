/** Finds lost content, weakened protections and backups, and the guards that cover a resource. */
package dev.holdpoint.core.verdict.dataloss;

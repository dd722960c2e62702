/** Lifts deletion guards. */
package dev.holdpoint.cli.guard;

/** The commands with which on-call applies a stack outside Holdpoint. */
package dev.holdpoint.cli.emergency;

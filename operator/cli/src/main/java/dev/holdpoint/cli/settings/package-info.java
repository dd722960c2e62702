/** Reads, edits and signs settings files. */
package dev.holdpoint.cli.settings;

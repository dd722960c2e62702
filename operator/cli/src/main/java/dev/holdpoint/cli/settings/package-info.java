/** Edits, signs and verifies settings. */
package dev.holdpoint.cli.settings;

/** Hides the differences between Linux, macOS and Windows: finding programs, writing paths, and file permissions. */
package dev.holdpoint.cli.host;

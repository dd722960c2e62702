/** The static scan reads the files of a stack without starting an engine. {@code docs/develop/static-scan.md} is its map. */
package dev.holdpoint.core.scan;

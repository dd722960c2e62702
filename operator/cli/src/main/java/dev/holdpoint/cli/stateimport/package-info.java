/** Reads states from files and engines, and opens the changes that import them. */
package dev.holdpoint.cli.stateimport;

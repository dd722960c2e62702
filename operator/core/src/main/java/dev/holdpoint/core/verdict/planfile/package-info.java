/** Compares the configuration, state and variables inside a plan file with their sources. */
package dev.holdpoint.core.verdict.planfile;

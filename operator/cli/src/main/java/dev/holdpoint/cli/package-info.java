/** The commands that people and pipelines run. */
package dev.holdpoint.cli;

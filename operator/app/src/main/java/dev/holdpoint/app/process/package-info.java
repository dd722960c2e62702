/** Signals, health endpoints, limits and proxy settings of a long-running process. */
package dev.holdpoint.app.process;

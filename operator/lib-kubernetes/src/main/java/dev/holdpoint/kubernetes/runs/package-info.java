/** Starts and observes runs as Jobs, authenticates their pods, and keeps the warm pool. */
package dev.holdpoint.kubernetes.runs;

/** Reads settings, Secrets and the admission health from the API server, and writes grants. */
package dev.holdpoint.kubernetes;

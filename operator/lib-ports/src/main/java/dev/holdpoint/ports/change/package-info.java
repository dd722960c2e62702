/** Reads the id, origin, operation, scope and timings of an InfrastructureChange. */
package dev.holdpoint.ports.change;

/** Interfaces to Git, forges, Kubernetes, the engine and run pods, with the values that cross them. */
package dev.holdpoint.ports;

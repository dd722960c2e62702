/** Stores states, plans and outputs in Secrets, and takes the state lock. */
package dev.holdpoint.kubernetes.storage;

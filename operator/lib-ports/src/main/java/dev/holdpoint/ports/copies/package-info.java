/** Encrypted copies of states outside the cluster: the store's interface, and the format of a copy. */
package dev.holdpoint.ports.copies;

/** Interfaces to stored states and plans, with the values that are read from a state. */
package dev.holdpoint.ports.state;

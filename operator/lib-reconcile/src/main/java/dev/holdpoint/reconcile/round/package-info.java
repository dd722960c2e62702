/** Reads a round's plan, and derives its review and its ballot. */
package dev.holdpoint.reconcile.round;

/** Verifies a change's branch against the base branch and the stack's baseline. */
package dev.holdpoint.reconcile.branch;

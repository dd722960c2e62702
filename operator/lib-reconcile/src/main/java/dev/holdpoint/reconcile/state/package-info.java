/** State imports and restores, and the outputs of upstream stacks. */
package dev.holdpoint.reconcile.state;

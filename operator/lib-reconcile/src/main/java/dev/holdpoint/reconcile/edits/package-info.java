/** Finds the edits that a change asks for, and who asks. */
package dev.holdpoint.reconcile.edits;

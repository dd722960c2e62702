/** Builds a change's commit and its merge commit. */
package dev.holdpoint.reconcile.commits;

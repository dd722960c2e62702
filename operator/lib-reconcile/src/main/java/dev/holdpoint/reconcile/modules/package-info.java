/** Downloaded modules: their pinned versions, and their copies in Git. */
package dev.holdpoint.reconcile.modules;

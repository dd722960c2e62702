/** Decides which commits of a pull request show the plan of a round. The operator and the attestor both use it. */
package dev.holdpoint.reconcile.pullrequest;

/** Keeps a pull request in step with each change. It runs in the operator, beside the controller, so a slow forge delays no plan. */
package dev.holdpoint.app.reconcile.pullrequest;

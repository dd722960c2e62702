/** Keeps a pull request in step with each change. It has a reconciler of its own, so a slow forge delays no plan. */
package dev.holdpoint.controller.pullrequest;

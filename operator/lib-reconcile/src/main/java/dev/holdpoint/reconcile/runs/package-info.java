/** The assignments that runs receive, their reports, and the progress of an apply run. */
package dev.holdpoint.reconcile.runs;

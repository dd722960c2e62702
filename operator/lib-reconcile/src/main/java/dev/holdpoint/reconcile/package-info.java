/**
 * The reconcile loop that controller and attestor share: observe, decide, perform one step, report. Each reconcile
 * reads its inputs again; losing a cache costs only time.
 */
package dev.holdpoint.reconcile;

/**
 * Loads a change's settings, branch, round and state. Controller, attestor and apply pod each run this code on what
 * they read themselves.
 */
package dev.holdpoint.reconcile.context;

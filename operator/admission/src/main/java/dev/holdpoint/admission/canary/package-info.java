/** The canary, which checks every minute that the API server enforces the admission policies. */
package dev.holdpoint.admission.canary;

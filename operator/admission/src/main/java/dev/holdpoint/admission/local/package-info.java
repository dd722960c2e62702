/** Evaluates admission policies in this process, without an API server. */
package dev.holdpoint.admission.local;

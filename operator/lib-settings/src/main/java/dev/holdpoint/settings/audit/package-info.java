/**
 * Verifies a ledger from one pinned fingerprint: the key of each entry, the settings in force at each time, and the
 * votes behind each decision. It does no I/O, so the attestor, the apply pod and an auditor with a clone run the same
 * code.
 */
package dev.holdpoint.settings.audit;

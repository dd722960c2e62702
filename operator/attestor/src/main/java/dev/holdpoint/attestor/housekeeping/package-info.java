/** The attestor's periodic tasks. */
package dev.holdpoint.attestor.housekeeping;

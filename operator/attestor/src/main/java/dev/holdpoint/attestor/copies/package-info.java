/** Copies each stack's state to a bucket outside the cluster, and runs the restore drills. */
package dev.holdpoint.attestor.copies;

/** Scans a checkout and checks a plan, without a cluster. */
package dev.holdpoint.cli.check;

/** {@code holdpoint show}: the published review and plan of a change, read from a clone. */
package dev.holdpoint.cli.show;

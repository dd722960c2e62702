/** Compares attribute values and judges them by their names, for any resource type. */
package dev.holdpoint.core.verdict.attributes;

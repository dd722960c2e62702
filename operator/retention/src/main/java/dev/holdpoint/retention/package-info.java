/**
 * Deletes stored plans that no change needs, and reports storage usage. Each deletion is decided again on a fresh read.
 */
package dev.holdpoint.retention;

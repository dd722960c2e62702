/** Edits and signs the text of settings files, in memory. */
package dev.holdpoint.settings.edit;

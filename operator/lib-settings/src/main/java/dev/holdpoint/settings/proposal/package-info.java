/** Compares the settings in a repository with those in force. The CLI, the operator and the attestor each do that themselves. */
package dev.holdpoint.settings.proposal;

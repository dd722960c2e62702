/** The adapter for GitLab. */
package dev.holdpoint.forge.gitlab;

/** The adapter for GitHub. */
package dev.holdpoint.forge.github;

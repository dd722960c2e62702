/** The adapter for Gitea and Forgejo. */
package dev.holdpoint.forge.gitea;

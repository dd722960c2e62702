/** Receives webhooks. A delivery only triggers a poll; its payload is never parsed. */
package dev.holdpoint.forge.webhook;

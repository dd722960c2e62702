/** The HTTP clients for forges and notifications, with rate limits and cached responses. */
package dev.holdpoint.forge.http;

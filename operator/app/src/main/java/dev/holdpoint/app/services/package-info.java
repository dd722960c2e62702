/** Starts the canary, the console, the provider cache and retention. */
package dev.holdpoint.app.services;

/** Finds a forge's type, accounts and repository for a person who sets up Holdpoint. */
package dev.holdpoint.forge.setup;

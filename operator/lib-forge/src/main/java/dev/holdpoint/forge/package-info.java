/** The rules and the wording that the adapters of all forges share. */
package dev.holdpoint.forge;

/** Adapters for the REST APIs of forges. */
package dev.holdpoint.forge;

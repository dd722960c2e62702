/** A real Gitea for the demo and the tests. */
package dev.holdpoint.devtools.forge;

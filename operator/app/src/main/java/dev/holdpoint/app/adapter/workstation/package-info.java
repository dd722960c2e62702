/** What an agent that runs as a person finds on that person's machine: keys that vote, and credentials that need no vote. */
package dev.holdpoint.app.adapter.workstation;

/** Decides how the state is written back to the team's backend, and how its lock is kept. */
package dev.holdpoint.core.backend;

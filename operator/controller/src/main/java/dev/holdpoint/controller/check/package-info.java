/** Answers {@code holdpoint doctor --stack} with a run that tests the stack's connections. */
package dev.holdpoint.controller.check;

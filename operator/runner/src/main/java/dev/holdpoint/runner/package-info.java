/**
 * The programs in a run pod: the sidecar, which has the tokens, and the wrapper, which starts the engine without any.
 */
package dev.holdpoint.runner;

/** The checks that an apply pod repeats before it starts the engine. */
package dev.holdpoint.runner.gate;

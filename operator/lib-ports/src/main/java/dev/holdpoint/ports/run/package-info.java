/** Interfaces to run pods and the engine, with their inputs and results. */
package dev.holdpoint.ports.run;

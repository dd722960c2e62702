/** Connects plan, render and apply pods to their adapters. */
package dev.holdpoint.app.runs;

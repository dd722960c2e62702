/** The main class, and the wiring that connects each program to its adapters. */
package dev.holdpoint.app.main;

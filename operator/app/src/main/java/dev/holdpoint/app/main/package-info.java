/** The main class and the command tree. */
package dev.holdpoint.app.main;

/** The controller's periodic tasks. */
package dev.holdpoint.controller.housekeeping;

/** Reports in the status of each settings object whether it is in force. */
package dev.holdpoint.controller.settings;

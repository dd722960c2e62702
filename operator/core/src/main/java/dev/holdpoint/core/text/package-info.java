/** How texts of others are made to fit, and how many of them are held. */
package dev.holdpoint.core.text;

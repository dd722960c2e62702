/** Signed settings: their canonical text, their signatures, and whether they are in force. */
package dev.holdpoint.settings;

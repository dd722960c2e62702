/** The checks of {@code holdpoint doctor}. */
package dev.holdpoint.cli.doctor;

/** The commands {@code settings}, {@code roster} and {@code stack}. */
package dev.holdpoint.cli.admin;

/** The installation's folder, which {@code init} writes and other commands read. */
package dev.holdpoint.cli.folder;

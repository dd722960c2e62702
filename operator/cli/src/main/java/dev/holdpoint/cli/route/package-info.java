/** The way of an edit of settings from its draft to the cluster. */
package dev.holdpoint.cli.route;

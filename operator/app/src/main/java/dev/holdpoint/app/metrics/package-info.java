/** The Prometheus metrics of the long-running roles. docs/operate/monitoring.md lists them. */
package dev.holdpoint.app.metrics;

/** The failures, clocks and telemetry that all adapters share, and the interfaces for downloads and settings. */
package dev.holdpoint.ports;

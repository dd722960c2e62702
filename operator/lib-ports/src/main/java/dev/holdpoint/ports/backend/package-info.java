/** The team's own S3 backend: its settings, its state object and its locks. */
package dev.holdpoint.ports.backend;

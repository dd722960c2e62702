/** Writes each final state to the stack's S3 backend, and keeps that backend's lock. */
package dev.holdpoint.attestor.backend;

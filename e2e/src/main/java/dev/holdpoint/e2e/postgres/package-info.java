/** A real PostgreSQL beside a local cluster. */
package dev.holdpoint.e2e.postgres;

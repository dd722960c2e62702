/** A real PostgreSQL beside a local cluster. */
package dev.holdpoint.devtools.postgres;

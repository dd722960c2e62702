/** A provider registry for machines that reach none. It serves real providers from conda-forge. */
package dev.holdpoint.devtools.registry;

/** Encryption of stored states and plans, with Tink. */
package dev.holdpoint.encryption;

/** Decrypts keys with a cloud's key management service. */
package dev.holdpoint.encryption.kms;

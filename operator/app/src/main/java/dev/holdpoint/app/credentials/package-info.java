/** Reads the credentials that are mounted into a pod. */
package dev.holdpoint.app.credentials;

/**
 * The provider cache: a sidecar of operator and attestor that has no keys. It downloads and verifies provider packages
 * when its role asks on loopback, and serves them to that role's run pods by hash.
 */
package dev.holdpoint.providercache;

/**
 * The run API over TLS, pinned to the role's key and authenticated by a pod-bound token. The client uses no Kubernetes
 * classes, so that run pods start quickly.
 */
package dev.holdpoint.runner.transport;

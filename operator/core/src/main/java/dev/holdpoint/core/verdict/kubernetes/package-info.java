/** Reads Kubernetes manifests, RBAC rules and pod privileges in a plan. */
package dev.holdpoint.core.verdict.kubernetes;

/**
 * The process node: it takes the place of the kubelet and containerd, and runs each container as a process of this
 * machine. It needs no privilege, and isolates nothing. See docs/develop/local-cluster.md.
 */
package dev.holdpoint.devtools.node;

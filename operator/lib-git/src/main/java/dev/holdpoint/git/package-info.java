/**
 * Git through JGit: a local object database and a remote. It uses no worktree, shell, hook, filter or configuration of
 * the machine.
 */
package dev.holdpoint.git;

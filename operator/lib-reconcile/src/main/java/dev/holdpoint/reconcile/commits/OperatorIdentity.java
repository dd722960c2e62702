package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.git.CommitDraft.Ident;

/**
 * The operator's identity as a Git committer.
 *
 * @param ident name and address in its commits
 * @param signer signs all its commits
 */
public record OperatorIdentity(Ident ident, SshSigner signer) {}

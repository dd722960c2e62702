package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.CommitDraft.Ident;

/**
 * The operator as a committer.
 *
 * @param ident name and address in its commits
 * @param signer signs all of them
 */
public record OperatorIdentity(Ident ident, SshSigner signer) {}

package dev.holdpoint.core.approval;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The round that votes are verified against. The verifier derives it; no part is read from a vote.
 *
 * @param template derived, not fetched
 * @param previewCommit the id of the operator's preview commit, which every vote's tag must point at
 * @param stack the stack that would change
 * @param origin the requester and the authors of the change
 * @param basis present if the stack's policies keep approvals
 * @param scope empty in an entry of an earlier release
 * @param content present only in an entry of release 0.5.0
 */
public record VoteContext(
        ApprovalStatement template,
        String previewCommit,
        String stack,
        Origin origin,
        Optional<RoundBasis> basis,
        Optional<RoundScope> scope,
        Optional<RoundContent> content) {
    public VoteContext(
            ApprovalStatement template, String previewCommit, String stack, Origin origin, Optional<RoundBasis> basis) {
        this(template, previewCommit, stack, origin, basis, Optional.empty(), Optional.empty());
    }

    /** A round whose approvals are never kept. */
    public VoteContext(ApprovalStatement template, String previewCommit, String stack, Origin origin) {
        this(template, previewCommit, stack, origin, Optional.empty());
    }

    /** The same round, in which the authors of a later one may not vote either. */
    public VoteContext alsoBarring(Origin later) {
        Set<String> emails = new HashSet<>(origin.emails());
        emails.addAll(later.emails());
        return new VoteContext(
                template, previewCommit, stack, new Origin(origin.requester(), emails), basis, scope, content);
    }

    public VoteContext with(RoundScope known) {
        return new VoteContext(template, previewCommit, stack, origin, basis, Optional.of(known), Optional.empty());
    }
}

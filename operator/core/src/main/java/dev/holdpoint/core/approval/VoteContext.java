package dev.holdpoint.core.approval;

/**
 * The round that votes are verified against. The verifier derives it; no part is read from a vote.
 *
 * @param template derived, not fetched
 * @param previewCommit the id of the operator's preview commit, which every vote's tag must point at
 * @param stack the stack that would change
 * @param origin the requester and the authors of the change
 */
public record VoteContext(ApprovalStatement template, String previewCommit, String stack, Origin origin) {}

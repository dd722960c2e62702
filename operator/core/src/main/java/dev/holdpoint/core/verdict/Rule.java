package dev.holdpoint.core.verdict;

/**
 * What a rule is called and says; {@code docs/reference/rules.md} is made of these.
 *
 * @param name the contract: findings link to it
 * @param group the section of the review that lists its findings
 * @param when it fires
 * @param outcome what follows
 * @param why it matters, in one sentence
 */
public record Rule(String name, Group group, String when, String outcome, String why) {
    /** The sections of a review for findings that require approval. Refusals and notes have sections of their own. */
    public enum Group {
        /** The lists of destroyed and forgotten resources say the same, so the review omits the finding. */
        LOST_RESOURCES,
        /** The plan takes back what a person did outside Holdpoint. The review says that first. */
        UNDONE_WORK,
        REMOVED_CONTENT,
        WEAKER_PROTECTION,
        EXPOSURE,
        /** Everything else. */
        ATTENTION
    }

    /** A finding that refuses; the tier is the one that the effect would have. */
    public FindingDraft refuse(Tier tier) {
        return new FindingDraft(this, Severity.REFUSE, tier);
    }

    /** A finding for which humans must look. */
    public FindingDraft ask(Tier tier) {
        return new FindingDraft(this, Severity.ASK, tier);
    }

    /** A finding that is worth knowing. */
    public FindingDraft note(Tier tier) {
        return new FindingDraft(this, Severity.NOTE, tier);
    }
}

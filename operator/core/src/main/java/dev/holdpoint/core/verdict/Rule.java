package dev.holdpoint.core.verdict;

/**
 * What a rule is called and says; {@code docs/reference/rules.md} is made of these.
 *
 * @param name the contract: findings link to it
 * @param when it fires
 * @param outcome what follows
 * @param why it matters, in one sentence
 */
public record Rule(String name, String when, String outcome, String why) {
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

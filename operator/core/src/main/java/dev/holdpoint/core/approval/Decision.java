package dev.holdpoint.core.approval;

import java.util.Arrays;
import java.util.Optional;

/** One person's decision on one round. */
public enum Decision {
    APPROVE("approve"),
    /** Blocks the pull request until it is lifted, even if its tag is deleted. */
    REJECT("reject"),
    /** Takes this person's approval or rejection back; stays, even if its tag is deleted. */
    WITHDRAW("withdraw");

    private final String word;

    Decision(String word) {
        this.word = word;
    }

    /** As it stands after {@code Decision:}. */
    public String word() {
        return word;
    }

    static Optional<Decision> of(String word) {
        return Arrays.stream(values()).filter(d -> d.word.equals(word)).findFirst();
    }
}

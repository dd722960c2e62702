package dev.holdpoint.core.verdict;

import java.util.List;

/**
 * The result of all rules: refused, or approvable at a tier. There is no "allowed": the mildest verdict is
 * {@code Humans} at tier none.
 */
public sealed interface Verdict {
    /** All findings, by weight, then address. The order is part of the contract. */
    List<Finding> findings();

    /** The highest tier that a finding asks for. */
    Tier tier();

    /** Refused; at least one finding refuses. */
    record Refused(Tier tier, List<Finding> findings) implements Verdict {
        public Refused {
            findings = List.copyOf(findings);
        }
    }

    /** Needs humans at a tier. */
    record Humans(Tier tier, List<Finding> findings) implements Verdict {
        public Humans {
            findings = List.copyOf(findings);
        }
    }
}

package dev.holdpoint.core.approval;

import java.time.Instant;

/**
 * Identifies the auto-approval rule that let a plan skip approval.
 *
 * @param policy name of the ChangePolicy that people signed
 * @param version the policy's version
 * @param rule the rule's name in the policy
 * @param until the first instant at which the rule is no longer valid
 */
public record AutoApproval(String policy, long version, String rule, Instant until) {
    /** For people. */
    public String words() {
        return "the standing rule " + rule + " of ChangePolicy " + policy + ", version " + version;
    }
}

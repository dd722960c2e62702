package dev.holdpoint.core.approval;

import java.time.Instant;

/**
 * The standing rule by which nobody had to be asked.
 *
 * @param policy name of the ChangePolicy that people signed
 * @param version of it
 * @param rule its name there
 * @param until the first moment at which it holds no longer
 */
public record AutoApproval(String policy, long version, String rule, Instant until) {
    /** For people. */
    public String words() {
        return "the standing rule " + rule + " of ChangePolicy " + policy + ", version " + version;
    }
}

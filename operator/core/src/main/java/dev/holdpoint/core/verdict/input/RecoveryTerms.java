package dev.holdpoint.core.verdict.input;

import java.time.Duration;

/**
 * A stack's opt-in to recovery points that Holdpoint checks itself.
 *
 * @param account the AWS account in which the attestor can look
 * @param takesBackups whether the stack names a role with which the attestor may take one
 */
public record RecoveryTerms(String account, Duration maxAge, boolean takesBackups) {
    /** The age limit in a sentence. */
    public String hours() {
        return maxAge.toHours() + (maxAge.toHours() == 1 ? " hour" : " hours");
    }
}

package dev.holdpoint.core.flow.pullrequest;

/**
 * A {@code /holdpoint plan} comment that no change has taken up, by somebody who may give it.
 *
 * @param otherCommit whether it names a commit that is not the pull request's current one
 * @param replaces whether it has {@code -replace}
 * @param scoped whether it has targets or a refresh mode
 * @param outdated whether the current plan waits to be made again
 */
public record PlanCommand(boolean otherCommit, boolean replaces, boolean scoped, boolean outdated) {
    /** Whether it asks only for that plan. */
    boolean refreshes() {
        return outdated && !replaces && !scoped;
    }
}

package dev.holdpoint.reconcile.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The message of the commit that shows plans on a pull request's branch. That commit changes no file. */
public final class PlanCommit {
    private static final String SHOWS = "Holdpoint-Shows";
    private static final int MAX_LINES = 100;

    /** For the diffs of all stacks. The signature of a commit over 1 MiB is not verified. */
    private static final int MAX_CHARACTERS = 200_000;

    private PlanCommit() {}

    /**
     * @param changes each awaits approval of its current round
     * @param forBot whether Dependabot must be told to go on rebasing the branch
     */
    public static String message(
            Repository repository, List<InfrastructureChange> changes, String branch, boolean forBot) {
        StringBuilder plans = new StringBuilder();
        StringBuilder trailers = new StringBuilder();
        for (InfrastructureChange change : changes) {
            ChangeStatus status = change.getStatus();
            List<String> diff = ShownPlan.of(repository, change).stream()
                    .flatMap(shown -> shown.diff().lines())
                    .toList();
            if (changes.size() > 1) {
                plans.append(summary(change)).append("\n\n");
            }
            plans.append(quoted(diff, MAX_CHARACTERS / changes.size()));
            trailers.append(ChangeMessage.CHANGE + ": " + ChangeIds.of(change) + "\n")
                    .append(SHOWS + ": " + change.getMetadata().getUid() + " " + status.round + "\n")
                    .append("Holdpoint-Plan-SHA256: " + status.plan.digest + "\n");
        }
        return (changes.size() > 1
                        ? "Plans for " + changes.size() + " stacks"
                        : "Plan for " + summary(changes.getFirst()))
                + "\n\n" + plans + (forBot ? "[dependabot skip]\n\n" : "")
                + trailers + ChangeMessage.BRANCH + ": " + branch + "\n";
    }

    static String quoted(List<String> diff, int room) {
        StringBuilder text = new StringBuilder();
        for (int shown = 0; shown < diff.size(); shown++) {
            String line = ChangeMessage.quoted(diff.get(shown)) + "\n";
            if (shown == MAX_LINES || text.length() + line.length() > room) {
                return text + "> (" + (diff.size() - shown) + " more lines)\n\n";
            }
            text.append(line);
        }
        return diff.isEmpty() ? "" : text + "\n";
    }

    private static String summary(InfrastructureChange change) {
        return ChangeGroup.stack(change) + ": " + change.getStatus().summary;
    }

    /** The round of this change that a raw commit claims to show. The caller verifies the signature. */
    static Optional<Integer> round(byte[] commit, String uid) {
        return CommitText.trailers(commit, SHOWS).stream()
                .filter(value -> value.matches(Pattern.quote(uid) + " [0-9]{1,9}"))
                .map(value -> Integer.valueOf(value.substring(uid.length() + 1)))
                .findFirst();
    }
}

package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Counts;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ObstacleName;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.RefreshMode;
import dev.holdpoint.api.ResourceProgress;
import dev.holdpoint.api.ResourceState;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The part of a pull request's comment that shows {@code status.progress}, and how to continue after a failed apply. */
final class ApplyProgressText {
    /** Characters of all lists together; the rest of the comment's limit is for the review. */
    private static final int MAX_LISTS = 24_000;

    /** Longer lists of finished or waiting resources are collapsed. */
    private static final int MAX_OPEN = 10;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private ApplyProgressText() {}

    /** Empty before an apply; otherwise starts with an empty line. */
    static String of(InfrastructureChange change) {
        return of(change, false);
    }

    /** @param retryNoted whether the comment's note names the command that plans again */
    static String of(InfrastructureChange change, boolean retryNoted) {
        ChangeStatus status = change.getStatus();
        String progress = status.progress == null
                ? ""
                : progress(
                        status.progress,
                        status.phase,
                        status.obstacle == ObstacleName.PodLost || status.obstacle == ObstacleName.NodeLost,
                        unstored(status));
        if (status.phase == Phase.Applying && status.obstacle == null && status.progress != null) {
            return progress + "\nTo interrupt the apply, an approver comments `/holdpoint stop`.\n";
        }
        if (PlanScopes.isAppliedInPart(change)) {
            return (change.getSpec().refresh == RefreshMode.Only
                            ? "\nThe state is refreshed."
                            : progress + "\nOnly the targets were applied.")
                    + (ChangeOrigin.of(change) instanceof ChangeOrigin.Base
                            ? " There is nothing to merge.\n"
                            : " **The edits are not merged yet.** For the full plan, "
                                    + ChangeOrigin.of(change).requested().planAgain()
                                    + ", without targets or a refresh mode.\n");
        }
        boolean applyFailed = status.phase == Phase.Failed && status.order != null;
        return progress + (applyFailed ? "\n" + nextStep(change, retryNoted) + "\n" : "");
    }

    /** The addresses that may exist without being in the state. */
    private static List<String> unstored(ChangeStatus status) {
        return status.outcome == null || status.outcome.orphans == null ? List.of() : status.outcome.orphans;
    }

    private static String progress(ProgressStatus progress, Phase phase, boolean lost, List<String> unstored) {
        if (phase == Phase.Applied && !progress.ended) {
            return "";
        }
        List<ResourceState> states = Stream.of(ResourceState.values())
                .filter(state -> count(progress, state) > 0)
                .toList();
        long total = states.stream().mapToLong(state -> count(progress, state)).sum();
        StringBuilder out =
                new StringBuilder("\n" + progress.done + " of " + total + (total == 1 ? " resource" : " resources")
                        + " applied" + (progress.ended ? "" : asOf(progress)) + ".");
        boolean outdated = !progress.ended && (phase == Phase.Failed || lost);
        if (outdated) {
            out.append(" This was the last report; the apply may have gone further.");
        }
        long lacking = progress.resources.stream()
                .filter(resource -> isDoneAndUnstored(resource, unstored))
                .count();
        if (lacking > 0) {
            out.append(" **The state lacks ").append(lacking).append(" of the applied ones.**");
        }
        out.append('\n');
        for (ResourceState state : states) {
            out.append(group(
                    progress,
                    state,
                    outdated && state == ResourceState.InProgress ? "Started, result unknown" : title(state),
                    MAX_LISTS / states.size(),
                    unstored));
        }
        return out.toString();
    }

    private static String asOf(ProgressStatus progress) {
        try {
            return " as of " + TIME.format(Instant.parse(progress.reportedAt));
        } catch (DateTimeParseException e) {
            return " as of " + MarkdownText.code(progress.reportedAt);
        }
    }

    private static String group(
            ProgressStatus progress, ResourceState state, String heading, int room, List<String> unstored) {
        StringBuilder list = new StringBuilder();
        int count = count(progress, state);
        int shown = 0;
        for (ResourceProgress resource : progress.resources) {
            String item = resource.state == state ? item(resource, unstored) : "";
            if (!item.isEmpty() && list.length() + item.length() <= room) {
                list.append(item);
                shown++;
            }
        }
        if (count > shown) {
            list.append("- and ").append(count - shown).append(" more\n");
        }
        String title = heading + " (" + count + ")";
        boolean collapsed = count > MAX_OPEN && state.compareTo(ResourceState.Done) >= 0;
        return collapsed
                ? "\n<details><summary>" + title + "</summary>\n\n" + list + "\n</details>\n"
                : "\n**" + title + "**\n\n" + list;
    }

    private static boolean isDoneAndUnstored(ResourceProgress resource, List<String> unstored) {
        return resource.state == ResourceState.Done && unstored.contains(resource.address);
    }

    private static String item(ResourceProgress resource, List<String> unstored) {
        String action = resource.action == EffectName.Delete
                ? "destroy"
                : resource.action.name().toLowerCase(Locale.ROOT);
        String half = resource.completedStep == null
                ? ""
                : resource.completedStep == EffectName.Delete
                        ? "; **the old object is destroyed**"
                        : "; the new object is created";
        return "- " + MarkdownText.code(resource.address) + ": " + action
                + (resource.elapsedSeconds == null ? "" : ", " + elapsed(resource.elapsedSeconds)) + half
                + (isDoneAndUnstored(resource, unstored) ? "; **not in the state**" : "") + "\n"
                + (resource.error == null ? "" : MarkdownText.fenced(resource.error));
    }

    /** As the engines print it: {@code 1h2m3s}. */
    private static String elapsed(long seconds) {
        return Duration.ofSeconds(seconds).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    private static int count(ProgressStatus progress, ResourceState state) {
        return switch (state) {
            case Failed -> progress.failed;
            case Incomplete -> progress.incomplete;
            case InProgress -> progress.inProgress;
            case Done -> progress.done;
            case Pending -> progress.pending;
            case NotStarted -> progress.notStarted;
        };
    }

    private static String title(ResourceState state) {
        return switch (state) {
            case Failed -> "Failed";
            case Incomplete -> "Started, not finished";
            case InProgress -> "In progress";
            case Done -> "Applied";
            case Pending -> "Pending";
            case NotStarted -> "Not started";
        };
    }

    private static String nextStep(InfrastructureChange change, boolean retryNoted) {
        ChangeStatus status = change.getStatus();
        ChangeOrigin origin = ChangeOrigin.of(change);
        boolean untracked = status.outcome != null
                && (status.outcome.result == OutcomeResult.Unknown || status.outcome.orphans != null);
        boolean byComment = origin instanceof ChangeOrigin.PullRequest || origin instanceof ChangeOrigin.Unapplied;
        String repair = untracked ? "First import or delete any resource that exists without being in the state. " : "";
        String retry = retryNoted
                ? "A new plan needs its own approval."
                : (byComment
                                ? "Comment `/holdpoint plan` to plan again"
                                : "To finish it, " + origin.requested().planAgain() + ", which plans")
                        + " from the state as it is now. The new plan needs its own approval.";
        String tainted = mayHaveTainted(status.progress)
                ? " It replaces any resource that is tainted because its creation did not finish."
                : "";
        return repair + retry + tainted + undo(change);
    }

    /** The base branch lacks the failed edits, so applying it undoes them. The command declares the reverse of the failed plan. */
    private static String undo(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        ChangeOrigin origin = ChangeOrigin.of(change);
        if (origin instanceof ChangeOrigin.Base
                || origin instanceof ChangeOrigin.Unapplied
                || status.plan == null
                || status.plan.counts == null
                || status.outcome == null
                || status.outcome.result == OutcomeResult.NothingDone) {
            return "";
        }
        Counts counts = status.plan.counts;
        boolean stateUnchanged = Objects.equals(status.outcome.serialBefore, status.outcome.serialAfter);
        if (!unstored(status).isEmpty() && stateUnchanged && counts.update + counts.replace + counts.delete == 0) {
            return "\n\nTo undo the applied part instead, delete those resources by hand and close this pull request.";
        }
        return "\n\nTo undo the applied part instead, close this pull request and run `holdpoint propose --reapply --stack "
                + change.getSpec().stacks.getFirst() + expect("create", counts.delete + counts.replace)
                + expect("update", counts.update) + expect("replace", counts.replace)
                + expect("delete", counts.create + counts.replace) + "`."
                + (unstored(status).isEmpty() ? "" : " That deletes no resource that the state lacks.");
    }

    private static String expect(String effect, int count) {
        return count == 0 ? "" : " --expect " + effect + "=" + count;
    }

    private static boolean mayHaveTainted(ProgressStatus progress) {
        return progress != null
                && progress.resources.stream()
                        .filter(resource -> resource.state == ResourceState.Failed)
                        .anyMatch(resource ->
                                resource.action == EffectName.Create || resource.action == EffectName.Replace);
    }
}

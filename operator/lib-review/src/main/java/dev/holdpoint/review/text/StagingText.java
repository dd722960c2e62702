package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.api.StagingStatus;
import dev.holdpoint.ports.change.ChangeIds;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The part of a pull request's comment that shows {@code status.staging}. */
public final class StagingText {

    private static final Set<Phase> SHOWN =
            EnumSet.of(Phase.AwaitingApproval, Phase.Approved, Phase.Applying, Phase.Applied, Phase.Failed);
    private static final int MAX_LINES = 20;
    private static final int MAX_MESSAGE = 1_024;

    private StagingText() {}

    /** The status keeps the previous round's report until the attestor has verified this round. */
    public static Optional<StagingStatus> current(ChangeStatus status) {
        return Optional.ofNullable(status)
                .map(it -> it.staging)
                .filter(staging -> staging.state != null && status.round.equals(staging.round));
    }

    /** Empty for a stack without a staging stack. */
    static String of(InfrastructureChange change) {
        return current(change.getStatus())
                .filter(any -> SHOWN.contains(change.getStatus().phase))
                .map(staging -> summary(staging) + destroys(staging) + (canBeSkipped(change) ? skips(staging) : ""))
                .orElse("");
    }

    private static String summary(StagingStatus staging) {
        // The review's note on the untested inputs says the same, and names them.
        if (staging.state == StagingState.NotNeeded && staging.untested != null) {
            return "";
        }
        return "\n**Staging: " + headline(staging.state) + ".** "
                + MarkdownText.words(String.valueOf(staging.message), MAX_MESSAGE) + "\n";
    }

    private static String headline(StagingState state) {
        return switch (state) {
            case NotNeeded -> "not needed";
            case Waiting -> "not applied yet";
            case Soaking -> "soaking";
            case Passed -> "passed";
            case Skipped -> "skipped";
            case Invalid -> "wrong settings";
        };
    }

    private static String destroys(StagingStatus staging) {
        if (staging.extraDestroys == null) {
            return "";
        }
        return "\n**Destroyed or replaced here, but not in "
                + (staging.comparedWith == null ? "staging" : "staging's plan") + ":**\n\n"
                + list(staging.extraDestroys);
    }

    private static boolean canBeSkipped(InfrastructureChange change) {
        return current(change.getStatus())
                .filter(any -> change.getStatus().phase == Phase.AwaitingApproval)
                .filter(staging -> staging.state == StagingState.Waiting || staging.state == StagingState.Soaking)
                .isPresent();
    }

    private static String skips(StagingStatus staging) {
        String signed = staging.skippedBy == null
                ? ""
                : "\nSigned to skip staging (two people are needed):\n\n" + list(staging.skippedBy);
        String ignored = staging.ignoredSkips == null
                ? ""
                : "\nTags to skip staging that do not count:\n\n" + list(staging.ignoredSkips);
        return signed + ignored;
    }

    /** A collapsed block for below the review; empty unless the change waits for staging. */
    static String howToSkip(InfrastructureChange change) {
        return !canBeSkipped(change)
                ? ""
                : LimitedPage.details(
                        "Skip staging",
                        "\nTwo approvers each run this in a clone. It asks for a reason, which the ledger records.\n\n"
                                + MarkdownText.command("holdpoint skip-staging " + ChangeIds.of(change)));
    }

    private static String list(List<String> lines) {
        return lines.stream()
                        .limit(MAX_LINES)
                        .map(line -> "- " + MarkdownText.code(line) + "\n")
                        .collect(Collectors.joining())
                + (lines.size() > MAX_LINES ? "- More are in the change's status.\n" : "");
    }
}

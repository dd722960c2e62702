package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.RecoveryPointStatus;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The part of a pull request's comment that lists the recovery points of the resources that the plan destroys. */
public final class RecoveryPointText {
    private static final int MAX_LINES = 10;
    private static final int MAX_MESSAGE = 500;

    private RecoveryPointText() {}

    /** Empty if the current round needs none. */
    public static String of(ChangeStatus status) {
        List<RecoveryPointStatus> all =
                Objects.requireNonNullElse(status.recoveryPoints, List.<RecoveryPointStatus>of()).stream()
                        .filter(it -> it.round.equals(status.round))
                        .toList();
        if (all.isEmpty()) {
            return "";
        }
        int more = all.size() - MAX_LINES;
        return "\n**Recovery points**\n\n"
                + all.stream().limit(MAX_LINES).map(RecoveryPointText::line).collect(Collectors.joining())
                + (more > 0 ? "- " + more + " more are in the change's status.\n" : "");
    }

    private static String line(RecoveryPointStatus one) {
        String message = MarkdownText.words(Objects.requireNonNullElse(one.message, ""), MAX_MESSAGE);
        String text = switch (one.state) {
            case Available ->
                MarkdownText.code(String.valueOf(one.arn)) + ", taken at "
                        + MarkdownText.code(String.valueOf(one.taken));
            case InProgress -> "in progress. " + message;
            case Missing -> "**missing.** " + message;
            case Unknown -> "**unknown.** " + message;
        };
        return "- " + MarkdownText.code(one.address) + ": " + text + "\n";
    }
}

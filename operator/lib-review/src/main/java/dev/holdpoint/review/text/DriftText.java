package dev.holdpoint.review.text;

import dev.holdpoint.api.Counts;
import dev.holdpoint.api.DriftCause;
import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftedResource;
import java.util.stream.Collectors;

/** Words a stack's drift report for its condition and its issue. Addresses are shown, values never. */
public record DriftText(String stack) {
    private static final int NAMED = 5;
    private static final int SHORT_ID = 10;

    /** The first line of the stack's issue. */
    public String marker() {
        return "<!-- holdpoint:drift " + stack + " -->";
    }

    public String title() {
        return "Drift in the stack " + stack;
    }

    /** The message of the stack's condition. */
    public static String summary(DriftReport report) {
        String named = report.resources.stream()
                .limit(NAMED)
                .map(resource -> resource.address)
                .collect(Collectors.joining(", "));
        return differ(report) + " from the commit last applied (" + shortId(report) + ")"
                + (report.total == 0 ? "" : ": " + named)
                + (report.total > NAMED ? " and " + (report.total - NAMED) + " more." : ".")
                + (report.outsideWrites == null ? "" : " " + outside(report))
                + (report.unappliedCommits == 0 ? "" : " " + unapplied(report));
    }

    /** @param outdated whether a later check has failed */
    public String drifted(DriftReport report, boolean outdated) {
        StringBuilder text = new StringBuilder(marker()).append("\n\n");
        if (outdated) {
            text.append("**The latest check failed, so this list may be out of date.** For the reason, run ")
                    .append(MarkdownText.code("kubectl describe infrastructurestack " + stack))
                    .append(".\n\n");
        }
        text.append(headline(report)).append("\n\n| Resource | Found | An apply would |\n|---|---|---|\n");
        report.resources.forEach(resource -> text.append(row(resource)));
        if (report.total > report.resources.size()) {
            text.append("\nNot listed: " + (report.total - report.resources.size()) + " more.\n");
        }
        if (report.outsideWrites == null
                && report.resources.stream().anyMatch(resource -> resource.cause == DriftCause.Other)) {
            text.append("\nDesired values can change through another resource, a variable, a data source, an upstream"
                    + " stack or a provider version. A failed apply or a state import also leaves such differences.\n");
        }
        return text + remedy(report);
    }

    public String clean(DriftReport report) {
        return marker() + "\n\n" + headline(report) + " Holdpoint reopens this issue if the stack drifts again.\n";
    }

    public String turnedOff() {
        return marker() + "\n\nHoldpoint no longer reports drift of the stack " + MarkdownText.code(stack)
                + " here, because its settings changed. The stack may still have drift.\n";
    }

    private String headline(DriftReport report) {
        return "In the stack " + MarkdownText.code(stack) + ", " + differ(report) + " from the commit last applied ("
                + MarkdownText.code(shortId(report)) + "). Checked at " + report.checkedAt + ".";
    }

    private static String row(DriftedResource resource) {
        String found = switch (resource.cause) {
            case ChangedOutside -> "Changed outside Holdpoint";
            case DeletedOutside -> "Deleted outside Holdpoint";
            case Other -> "Desired values changed";
        };
        return "| " + MarkdownText.cell(resource.address) + " | " + found + " | " + resource.action + " |\n";
    }

    private static String outside(DriftReport report) {
        return "That commit is older than " + report.outsideWrites + ".";
    }

    private String remedy(DriftReport report) {
        return (report.outsideWrites == null
                        ? reapply(report)
                        : "\n**" + MarkdownText.words(outside(report), 2 * DriftReport.LONGEST_OUTSIDE_WRITES)
                                + "** The differences may be the work of an emergency, which an apply of that commit would undo."
                                + " Take the outside state in if nobody has, and apply the pull request with the outside edits.\n\n")
                + "Holdpoint updates this issue after each check, and closes it when the drift is gone.\n";
    }

    private String reapply(DriftReport report) {
        return "\nHoldpoint corrects nothing by itself. To keep a difference, edit the configuration to match it."
                + " To undo the differences, open a change without edits, which is planned, reviewed and approved like"
                + " any other:\n\n```sh\nholdpoint propose --reapply --stack " + stack + expected(report.counts)
                + "\n```\n\n"
                + (report.unappliedCommits == 0
                        ? ""
                        : unapplied(report) + " That change applies the whole base branch.\n\n");
    }

    /** A change that destroys anything must declare all of its effects. */
    private static String expected(Counts counts) {
        return counts.replace + counts.delete + counts.forget == 0
                ? ""
                : expect("create", counts.create)
                        + expect("update", counts.update)
                        + expect("replace", counts.replace)
                        + expect("delete", counts.delete)
                        + expect("forget", counts.forget);
    }

    private static String expect(String effect, int count) {
        return count == 0 ? "" : " --expect " + effect + "=" + count;
    }

    private static String differ(DriftReport report) {
        return switch (report.total.intValue()) {
            case 0 -> "no resource differs";
            case 1 -> "1 resource differs";
            default -> report.total + " resources differ";
        };
    }

    private static String unapplied(DriftReport report) {
        return "The base branch has " + report.unappliedCommits + " unapplied commit"
                + (report.unappliedCommits == 1 ? "" : "s") + " for this stack, which the check leaves out.";
    }

    private static String shortId(DriftReport report) {
        return report.commit.substring(0, SHORT_ID);
    }
}

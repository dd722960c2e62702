package dev.holdpoint.cli.report;

import dev.holdpoint.cli.TextTable;
import dev.holdpoint.review.text.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats a report for a terminal. */
final class ReportText {
    private static final List<String> HEADER = List.of(
            "STACK",
            "MODE",
            "CHANGES",
            "NONE",
            "LOW",
            "NORMAL",
            "HIGH",
            "CRITICAL",
            "REFUSED",
            "NO PLAN",
            "APPLIED",
            "FAILED");

    private final PeriodReport report;
    private final List<String> lines = new ArrayList<>();

    private ReportText(PeriodReport report) {
        this.report = report;
    }

    static List<String> of(PeriodReport report) {
        ReportText text = new ReportText(report);
        text.lines.add("From " + report.since() + " to " + report.until());
        text.changes();
        text.refusals(true, "Would have been refused");
        text.refusals(false, "Refused");
        text.permissions();
        text.approvals();
        return text.lines;
    }

    private void changes() {
        int total = report.stacks().stream()
                .mapToInt(PeriodReport.StackCounts::changes)
                .sum();
        section("Finished changes, by tier", total);
        table(HEADER, report.stacks().stream().map(ReportText::row).toList());
        if (report.superseded() > 0) {
            lines.add("  Not counted: " + report.superseded() + " that a later push or proposal replaced.");
        }
        if (report.unattributed() > 0) {
            lines.add("  Not counted: " + report.unattributed()
                    + " that an earlier release recorded without their stack.");
        }
    }

    private static List<String> row(PeriodReport.StackCounts it) {
        List<Object> cells =
                new ArrayList<>(List.of(it.stack(), it.observed() ? "observed" : "enforced", it.changes()));
        cells.addAll(it.tiers().values());
        cells.addAll(List.of(it.refused(), it.unplanned()));
        cells.addAll(it.observed() ? List.of("-", "-") : List.of(it.applied(), it.failed()));
        return cells.stream().map(String::valueOf).toList();
    }

    /** The section for observing stacks appears only where there were any. */
    private void refusals(boolean observed, String title) {
        List<List<String>> rows = report.refusals().stream()
                .filter(it -> it.observed() == observed)
                .map(it -> List.of(it.time(), it.stack(), it.change(), String.join(", ", it.rules())))
                .toList();
        if (!rows.isEmpty() || hasMode(observed)) {
            section(title, rows.size());
            table(List.of("TIME", "STACK", "CHANGE", "RULES"), rows);
        }
    }

    private boolean hasMode(boolean observed) {
        return report.stacks().stream().anyMatch(it -> it.observed() == observed);
    }

    private void permissions() {
        PeriodReport.Permissions permissions = report.permissions();
        section("Waited for permission to plan", permissions.asked());
        if (permissions.waited() != null) {
            lines.add("  Allowed: " + permissions.allowed() + ", after a median of "
                    + words(permissions.waited().medianSeconds()) + " and at most "
                    + words(permissions.waited().longestSeconds()) + ".");
        }
        if (permissions.asked() > permissions.allowed()) {
            lines.add("  Ended without it: " + (permissions.asked() - permissions.allowed()) + ".");
        }
    }

    private void approvals() {
        PeriodReport.Approvals approvals = report.approvals();
        section("Approved by people", approvals.byPeople());
        if (approvals.waited() != null) {
            lines.add("  Time from opening a change to its last approval:");
            table(
                    List.of("TIER", "CHANGES", "MEDIAN", "LONGEST"),
                    Stream.concat(
                                    approvals.waitedByTier().entrySet().stream()
                                            .map(it -> row(it.getKey(), it.getValue())),
                                    Stream.of(row("all", approvals.waited())))
                            .toList());
        }
        int unknown = approvals.byPeople()
                - (approvals.waited() == null ? 0 : approvals.waited().changes());
        if (unknown > 0) {
            lines.add("  Without a time: " + unknown + " that an earlier release recorded.");
        }
        if (approvals.automatic() > 0) {
            section("Approved without a person", approvals.automatic());
        }
    }

    private static List<String> row(String tier, PeriodReport.Waits waits) {
        return List.of(
                tier, String.valueOf(waits.changes()), words(waits.medianSeconds()), words(waits.longestSeconds()));
    }

    private void section(String title, int count) {
        lines.add("");
        lines.add(title + ": " + (count == 0 ? "none" : count));
    }

    private void table(List<String> header, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            TextTable.lines(Stream.concat(Stream.of(header), rows.stream())
                            .map(row -> row.stream().map(Sentences::visible).toList())
                            .toList())
                    .forEach(line -> lines.add("  " + line));
        }
    }

    private static String words(long seconds) {
        Duration time = Duration.ofSeconds(seconds);
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        if (time.toHours() > 0) {
            return time.toHours() + " h " + time.toMinutesPart() + " min";
        }
        return time.toMinutes() > 0 ? time.toMinutes() + " min" : seconds + " s";
    }
}

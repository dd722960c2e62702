package dev.holdpoint.cli.check;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.review.text.EqualFindings;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.review.text.Sentences;
import java.util.List;

/** Formats a verdict for a terminal. */
record VerdictText(boolean colour) {
    private static final int WIDTH = 96;
    private static final int MOST = 60;

    String of(ReviewModel model) {
        StringBuilder out = new StringBuilder();
        String headline = Sentences.headline(model);
        out.append(paint(headline, headlineColour(model))).append('\n');
        Sentences.summary(model.seen().predicted())
                .ifPresent(summary -> out.append(summary).append('\n'));
        out.append(Sentences.visible(model.place().strip())).append('\n');
        model.notes()
                .forEach(remark ->
                        out.append("Note: ").append(Sentences.visible(remark)).append(".\n"));
        List<EqualFindings> findings = EqualFindings.in(model.verdict().findings().stream()
                        .filter(finding -> finding.notChecked().isEmpty())
                        .toList())
                .stream()
                .flatMap(group -> group.byRemedy().stream())
                .toList();
        findings.stream().limit(MOST).forEach(finding -> finding(finding, out));
        int all = findings.size();
        if (all > MOST) {
            out.append('\n').append(MOST).append(" of ").append(all).append(" findings shown; -o json has all.\n");
        }
        Sentences.notChecked(model.verdict())
                .ifPresent(
                        line -> out.append('\n').append(Sentences.visible(line)).append('\n'));
        return out.toString();
    }

    private static int headlineColour(ReviewModel model) {
        return switch (model.verdict()) {
            case Verdict.Refused refused -> 31;
            case Verdict.Humans humans -> model.quorum().required() == 0 ? 32 : 33;
        };
    }

    private void finding(EqualFindings group, StringBuilder out) {
        Finding finding = group.first();
        int resources = group.addresses().size();
        int tone = switch (finding.severity()) {
            case REFUSE -> 31;
            case ASK -> 33;
            case NOTE -> 36;
        };
        String where = resources == 1
                ? Sentences.where(finding)
                : "each of " + resources + (finding.type().isEmpty() ? " places" : " resources");
        String tier = finding.severity() == Severity.NOTE
                ? ""
                : " [" + Sentences.word(finding.tier().name()) + "]";
        out.append('\n')
                .append(paint(finding.severity().word() + "  " + finding.rule(), tone))
                .append(tier)
                .append(where.isEmpty() ? "" : "  " + Sentences.visible(where))
                .append('\n');
        if (resources > 1) {
            group.findings().stream()
                    .map(Sentences::where)
                    .distinct()
                    .limit(MOST)
                    .forEach(it ->
                            out.append("  - ").append(Sentences.visible(it)).append('\n'));
            out.append(resources > MOST ? "  - and " + (resources - MOST) + " more; -o json has all\n" : "");
        }
        wrap(Sentences.visible(finding.saw()), "  ", "  ", out);
        wrap(finding.why(), "  ", "  ", out);
        int n = 1;
        for (String step : finding.remedy()) {
            wrap(Sentences.visible(step), "  " + n++ + ". ", "     ", out);
        }
        out.append("  next: ").append(finding.nextActor()).append('\n');
    }

    private static void wrap(String text, String first, String rest, StringBuilder out) {
        out.append(first)
                .append(String.join("\n" + rest, CommandText.wrap(text, WIDTH - rest.length())))
                .append('\n');
    }

    private String paint(String text, int tone) {
        return colour ? "\u001b[1;" + tone + "m" + text + "\u001b[0m" : text;
    }

    /** The exit code of a verdict. */
    static int exit(ReviewModel model) {
        return switch (model.verdict()) {
            case Verdict.Refused refused -> Exit.REFUSED;
            case Verdict.Humans humans -> model.quorum().required() == 0 ? Exit.DONE : Exit.HUMANS;
        };
    }
}

package dev.holdpoint.app.review;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code REVIEW.md}: what a human reads before deciding, in the order of 09 "The review". Deterministic; at most
 * {@link #LIMIT} characters, cut with "N of M shown", what is dangerous last of all.
 */
public final class Review {
    /** Characters that a forge's comment holds. */
    public static final int LIMIT = 65_536;

    private static final int DANGER_SHARE = 12_500;
    private static final int FINDINGS_SHARE = 5_000;

    /** What a section of findings has at least, whatever stands before it: their words, and headlines of the rest. */
    private static final int LEAST = FINDINGS_SHARE * 3 / 2;

    /** Kept free for the titles of sections that follow, and for their "N of M shown". */
    private static final int TITLES = 2_000;

    /** In the first line; all of them stand below. */
    private static final int NAMED = 3;

    private static final int LONGEST_SAW = 700;
    private static final int LONGEST_STEP = 500;

    private static final Set<String> LESS_PROTECTED = Set.of("protection-lowered", "backup-lowered");
    private static final Set<String> EXPOSURE =
            Set.of("network-exposure", "identity-widened", "secret-published", "provider-retargeted");
    /** They are told as what dies. */
    private static final Set<String> LOSSES = Set.of("destroy", "destroy-of-unknown");

    /** So are these, of things that stay. */
    private static final Set<String> PARTS = Set.of("content-removed", "data-overwritten");

    private final Dossier dossier;
    private final Page page = new Page(LIMIT);

    private final List<Weighed> touched;

    /** Written first, so that no long list can push it out, and each knows what is left. */
    private final String closing;

    private Review(Dossier dossier) {
        this.dossier = dossier;
        this.touched = touched();
        this.closing = ReviewClosing.of(dossier, touched);
    }

    /** The whole page. */
    public static String of(Dossier dossier) {
        return new Review(dossier).write();
    }

    private String write() {
        head();
        refusals();
        List<Finding> weaker = findings(LESS_PROTECTED);
        List<Finding> exposed = findings(EXPOSURE);
        List<Finding> others = others();
        dies(List.of(weaker, exposed, others));
        section("What becomes less protected", weaker, List.of(exposed, others));
        section("Exposure and identity", exposed, List.of(others));
        section("Look at this as well", others, List.of());
        ChangeTable.write(page, touched, dossier.redactor(), free());
        return page.add(closing).toString();
    }

    private int free() {
        return Math.max(0, page.left() - closing.length() - TITLES);
    }

    private void head() {
        page.add("# " + Sentences.headline(dossier) + "\n\n");
        dossier.subject()
                .ifPresent(subject -> page.add("Change " + SafeText.code(subject.namespace() + "/" + subject.name())
                        + ", round " + subject.round() + ". "));
        page.add(SafeText.words(dossier.place().strip(), 300) + "\n\n");
        page.add("The plan: **" + Sentences.counts(dossier.plan()) + "**.\n");
        worst();
        for (String remark : dossier.remarks()) {
            page.add("\n> Who votes here: " + SafeText.words(remark, LONGEST_STEP) + ".\n");
        }
    }

    /** The one line for whoever reads nothing else; forges set it into a coloured box. */
    private void worst() {
        Map<Boolean, List<Weighed>> stateful = gone().stream()
                .filter(one -> one.facts().holds().stateful())
                .collect(Collectors.partitioningBy(Review::stays));
        if (!stateful.get(false).isEmpty()) {
            page.add("\n> [!CAUTION]\n> **This takes away what holds data, keys or secrets: "
                    + names(stateful.get(false)) + ".** Applying again does not bring it back.\n");
        }
        if (!stateful.get(true).isEmpty()) {
            page.add("\n> [!CAUTION]\n> **This ends the watch over what holds data, keys or secrets: "
                    + names(stateful.get(true)) + ".** It stays where it is; no plan shows from then on what becomes of"
                    + " it, and no guard keeps it.\n");
        }
        if (!stateful.get(false).isEmpty() || !stateful.get(true).isEmpty()) {
            return;
        }
        dossier.verdict().findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .findFirst()
                .ifPresent(finding -> page.add("\n> [!WARNING]\n> **"
                        + (finding.address().isEmpty() ? "" : SafeText.code(finding.address()) + ": ")
                        + SafeText.words(finding.saw(), LONGEST_STEP) + "**\n"));
    }

    /** Only the state forgets it. */
    private static boolean stays(Weighed one) {
        return one.action().effect() == Effect.FORGET;
    }

    /** The first few. */
    private String names(List<Weighed> things) {
        String more = things.size() > NAMED ? " and " + (things.size() - NAMED) + " more" : "";
        return things.stream()
                        .limit(NAMED)
                        .map(one -> SafeText.code(
                                        dossier.redactor().address(one.action().address()))
                                + name(one))
                        .collect(Collectors.joining(", "))
                + more;
    }

    private void refusals() {
        List<Finding> refused = dossier.verdict().findings().stream()
                .filter(finding -> finding.severity() == Severity.REFUSE)
                .toList();
        if (!refused.isEmpty()) {
            page.add("\n## Why, and what to do first\n")
                    .items(entries(refused), headlines(refused), DANGER_SHARE, DANGER_SHARE * 3 / 2, "refusals");
        }
    }

    /**
     * Characters for a dangerous section: all that others do not need, so that the table of what only changes is cut before a
     * line of it is.
     *
     * @param least what it has where the page has room for as much in each of them
     * @param later dangerous sections that follow
     */
    private int room(int least, List<List<Finding>> later) {
        int kept = later.stream()
                .mapToInt(findings ->
                        entries(findings).stream().mapToInt(String::length).reduce(0, Integer::sum))
                .map(length -> Math.min(LEAST, length))
                .sum();
        int free = free();
        int sections = 1 + (int) later.stream().filter(it -> !it.isEmpty()).count();
        return Math.max(Math.min(least, free / sections), free - kept);
    }

    private void dies(List<List<Finding>> later) {
        List<Weighed> gone = gone();
        List<Finding> parts = findings(PARTS);
        if (!gone.isEmpty() || !parts.isEmpty()) {
            page.add("\n## What dies\n");
        }
        if (!gone.isEmpty()) {
            things(gone, Stream.concat(Stream.of(parts), later.stream()).toList());
        }
        if (!parts.isEmpty()) {
            page.add("\nThese stay, and lose something that they worked with.\n")
                    .items(entries(parts), headlines(parts), FINDINGS_SHARE, room(LEAST, later), "losses");
        }
    }

    private void things(List<Weighed> gone, List<List<Finding>> later) {
        List<Weighed> stateful =
                gone.stream().filter(one -> one.facts().holds().stateful()).toList();
        long stay = stateful.stream().filter(Review::stays).count();
        page.add("\n")
                .add(
                        stateful.isEmpty()
                                ? "Nothing that is known to hold data, keys or secrets.\n\n"
                                : "**" + stateful.size() + " of " + gone.size() + " hold"
                                        + (gone.size() == 1 ? "s" : "") + " data, keys or secrets**; "
                                        + (stay == stateful.size()
                                                ? "that stays where it is, and nobody watches it any more.\n\n"
                                                : "applying again does not bring that back"
                                                        + (stay == 0 ? "" : ", but for what is only forgotten")
                                                        + ".\n\n"));
        List<String> names = gone.stream()
                .map(one -> "- "
                        + SafeText.code(dossier.redactor().address(one.action().address())) + "\n")
                .toList();
        page.items(
                gone.stream().map(this::death).toList(),
                names,
                DANGER_SHARE,
                room(DANGER_SHARE, later),
                "things that go");
    }

    private List<Weighed> gone() {
        return dossier.seen().weighed().stream()
                .filter(Weighed::lost)
                .sorted(Comparator.comparing((Weighed one) -> one.facts().holds())
                        .thenComparing(one -> one.action().address()))
                .toList();
    }

    /** What people outside of the configuration call it; empty when nothing says so. */
    private String name(Weighed one) {
        return one.facts().identity().stream()
                .map(path -> one.action().before().at(path).getFirst())
                .filter(value -> value.plain().isPresent())
                .map(value -> dossier.redactor().show(value, 80))
                .findFirst()
                .map(shown -> " " + SafeText.code(shown))
                .orElse("");
    }

    private String death(Weighed one) {
        String verb = switch (one.action().effect()) {
            case DELETE -> "deleted";
            case DEPOSED_DELETE -> "a deposed copy deleted";
            case FORGET -> "forgotten (the thing stays, nobody watches it any more)";
            case REPLACE_DESTROY_FIRST -> "destroyed, then made again empty";
            case REPLACE_CREATE_FIRST -> "made again empty, then the old one destroyed";
            case CREATE, UPDATE, IMPORT, MOVE, READ, OPEN, NOOP, RUN, UNKNOWN ->
                one.action().effect().word();
        };
        String what = one.facts().known()
                ? "holds " + one.facts().holds().word()
                : "a type that no catalog knows, so it may hold anything";
        String mark = one.facts().holds().stateful() ? "**" : "";
        String restore = one.facts().restore().isEmpty() || one.facts().holds().stateful()
                ? ""
                : "; what stood on it comes back only by " + one.facts().restore();
        return "- " + mark
                + SafeText.code(dossier.redactor().address(one.action().address())) + mark + name(one) + ": " + verb
                + "; "
                + what + restore + ".\n";
    }

    private List<Finding> findings(Set<String> rules) {
        return dossier.verdict().findings().stream()
                .filter(finding -> rules.contains(finding.rule()) && finding.severity() == Severity.ASK)
                .toList();
    }

    private List<Finding> others() {
        return dossier.verdict().findings().stream()
                .filter(finding -> finding.severity() != Severity.REFUSE)
                .filter(finding -> finding.severity() == Severity.NOTE
                        || (!LESS_PROTECTED.contains(finding.rule()) && !EXPOSURE.contains(finding.rule())))
                .filter(finding -> !LOSSES.contains(finding.rule()) && !PARTS.contains(finding.rule()))
                .toList();
    }

    private void section(String title, List<Finding> findings, List<List<Finding>> later) {
        if (!findings.isEmpty()) {
            page.add("\n## " + title + "\n")
                    .items(entries(findings), headlines(findings), FINDINGS_SHARE, room(LEAST, later), "findings");
        }
    }

    private static List<String> entries(List<Finding> findings) {
        return findings.stream().map(Review::entry).toList();
    }

    private static List<String> headlines(List<Finding> findings) {
        return findings.stream()
                .map(finding -> "- " + SafeText.code(finding.rule())
                        + (finding.address().isEmpty() ? "" : ": " + SafeText.code(finding.address())) + "\n")
                .toList();
    }

    private static String entry(Finding finding) {
        StringBuilder out = new StringBuilder("\n### " + SafeText.code(finding.rule()));
        if (!finding.address().isEmpty()) {
            out.append(": ").append(SafeText.code(finding.address()));
        }
        out.append("\n\n")
                .append(SafeText.words(finding.saw(), LONGEST_SAW))
                .append(' ')
                .append(finding.why())
                .append("\n\n");
        int n = 1;
        for (String step : finding.remedy()) {
            out.append(n++)
                    .append(". ")
                    .append(SafeText.words(step, LONGEST_STEP))
                    .append('\n');
        }
        return out.append("\nNext to act: ")
                .append(finding.nextActor())
                .append(".\n")
                .toString();
    }

    /** What goes first, then what changes, then what is made. */
    private List<Weighed> touched() {
        return dossier.seen().weighed().stream()
                .sorted(Comparator.comparingInt(
                                (Weighed one) -> one.lost() ? 0 : one.judgedAs() == Effect.CREATE ? 2 : 1)
                        .thenComparing(one -> one.facts().holds())
                        .thenComparing(one -> one.action().address()))
                .toList();
    }
}

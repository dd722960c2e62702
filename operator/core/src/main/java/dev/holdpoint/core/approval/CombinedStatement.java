package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The text that an approver signs for several plans at once (version 2). Each section names one round by the digest of its
 * {@link ApprovalStatement}, so the signature binds all that a signature of that statement would. The same tag object is
 * stored under each round's tag prefix, and each round judges it alone.
 */
public record CombinedStatement(List<Section> sections) {

    /** Leaves room in a tag for its header, the decision and the signature of the largest RSA key. */
    private static final int TAG_ROOM = TagObject.MAX_BYTES - 4096;

    static final String TITLE = "holdpoint vote v2\n\n";

    private static final Pattern SECTION = Pattern.compile("""
            \\GChange: [!-~]++
            Round: [0-9]++
            Tier: [a-z]++
            Actions: [ a-z0-9]++
            Plan-SHA256: [0-9a-f]{64}
            Statement-SHA256: [0-9a-f]{64}
            Preview-Commit: ([0-9a-f]{40,64})

            """);
    private static final Pattern DECISION = Pattern.compile("Decision:([^\\n]*+)\\n");

    /** One round, as it was published. */
    public record Section(ApprovalStatement statement, String previewCommit) {}

    /** @throws IllegalArgumentException if there are no sections */
    public CombinedStatement {
        if (sections.isEmpty()) {
            throw new IllegalArgumentException("one approval covers at least one plan");
        }
        sections = sections.stream()
                .sorted(Comparator.comparing(section -> head(section.statement())))
                .toList();
    }

    /** ASCII, with the decision left open. The order in which the rounds were given does not matter. */
    public byte[] render() {
        String text = sections.stream()
                .map(it -> head(it.statement()) + it.previewCommit() + "\n\n")
                .collect(Collectors.joining("", TITLE, "Decision:\n"));
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The same rounds in statements that each fit into a tag, with the addresses that an approver confirms for them. */
    public List<CombinedStatement> perTag() {
        List<CombinedStatement> parts = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= sections.size(); to++) {
            if (to == sections.size() || !new CombinedStatement(sections.subList(from, to + 1)).fits()) {
                parts.add(new CombinedStatement(sections.subList(from, to)));
                from = to;
            }
        }
        return parts;
    }

    private boolean fits() {
        return DataConfirmation.fill(new String(render(), StandardCharsets.US_ASCII), "", destroys())
                        .length()
                <= TAG_ROOM;
    }

    /** Each address that an approver of these plans must type, once. */
    public List<String> destroys() {
        return sections.stream()
                .flatMap(it -> it.statement().actions().destroys().stream())
                .distinct()
                .toList();
    }

    /** Names this set of plans to people. */
    public Sha256 digest() {
        return Sha256.of(render());
    }

    /** A section up to the id of its preview commit. */
    private static String head(ApprovalStatement statement) {
        return "Change: " + statement.subject().id()
                + "\nRound: " + statement.round()
                + "\nTier: " + statement.tier().name().toLowerCase(Locale.ROOT)
                + "\nActions: " + statement.actions().words()
                + "\nPlan-SHA256: " + statement.pins().plan().hex()
                + "\nStatement-SHA256: " + statement.digest().hex()
                + "\nPreview-Commit: ";
    }

    /** What a vote says about one round. */
    record Match(String previewCommit, String decision) {}

    /** Finds a round in the body of a vote that begins with {@link #TITLE}. Any {@code Confirm:} lines at its end are skipped. */
    static Parsed<Match> match(ApprovalStatement statement, String body) {
        Matcher section = SECTION.matcher(body).region(TITLE.length(), body.length());
        List<String> previews = new ArrayList<>();
        int end = TITLE.length();
        while (section.find()) {
            end = section.end();
            if (section.group().startsWith(head(statement))) {
                previews.add(section.group(1));
            }
        }
        Matcher decision =
                DECISION.matcher(DataConfirmation.Split.of(body.substring(end)).before());
        if (!decision.matches()) {
            return new Parsed.Bad<>("a vote of version 2 has sections of seven lines, and ends with 'Decision:'");
        }
        return previews.size() == 1 && statement.answers() == 0
                ? new Parsed.Ok<>(
                        new Match(previews.getFirst(), decision.group(1).strip()))
                : new Parsed.Bad<>("it needs one section for this round, with 'Statement-SHA256: "
                        + statement.digest().hex() + "'");
    }
}

package dev.holdpoint.settings.proposal;

import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text that a person reads before signing: a summary, the values that several documents share, and then each document's own. A line may
 * contain any character of a document.
 */
public final class SignerText {
    /** A section's blank line and heading. Sharing must save more than that. */
    private static final int HEADING_LINES = 2;

    private final List<String> lines = new ArrayList<>();

    private record Shown(SettingsDocument.Id id, Set<String> signers, List<List<String>> blocks) {}

    private SignerText() {}

    /** For edits of the settings in force. */
    public static List<String> ofEdits(SettingsProposal proposal) {
        SignerText text = new SignerText();
        EditSummary summary = EditSummary.of(proposal);
        text.section("Summary", summary.changes());
        if (!summary.looser().isEmpty()) {
            text.section("May allow more than before", summary.looser());
        }
        byKind(proposal.edits().stream()
                        .map(it -> new Shown(
                                it.document().id(), it.signers(), FieldDifference.blocks(it.before(), it.after()))))
                .forEach(text::values);
        text.lines.add("");
        if (proposal.waits()) {
            text.lines.add(
                    "This weakens the protection of production data, so it comes into force 24 hours after the merge.");
        }
        return text.lines;
    }

    /** For whole documents, whose earlier versions are unknown. */
    public static List<String> ofDocuments(List<HasMetadata> objects) {
        SignerText text = new SignerText();
        Collection<List<Shown>> kinds = byKind(objects.stream().map(SignerText::whole));
        kinds.forEach(all -> text.lines.add(
                "To sign: " + (all.size() == 1 ? all.getFirst().id() : counted(all) + ": " + names(all))));
        kinds.forEach(text::values);
        return text.lines;
    }

    private static Shown whole(HasMetadata object) {
        Stream<List<String>> pin = Stream.ofNullable(
                        CanonicalSettings.fields(object).get("rosterPin"))
                .map(it -> List.of("rosterPin: " + it));
        Stream<List<String>> values = FieldDifference.blocks(Optional.empty(), object).stream()
                .map(block -> block.stream()
                        .map(line -> line.substring("+ ".length()))
                        .toList());
        return new Shown(
                new CanonicalSettings().document(object).id(),
                Set.of(),
                Stream.concat(pin, values).toList());
    }

    private static Collection<List<Shown>> byKind(Stream<Shown> documents) {
        return documents
                .collect(Collectors.groupingBy(it -> it.id().kind(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private void values(List<Shown> all) {
        Map<List<String>, List<Shown>> owners = new LinkedHashMap<>();
        all.forEach(one -> one.blocks()
                .forEach(block ->
                        owners.computeIfAbsent(block, any -> new ArrayList<>()).add(one)));
        Map<List<Shown>, List<String>> shared = new LinkedHashMap<>();
        owners.forEach((block, some) ->
                shared.computeIfAbsent(some, any -> new ArrayList<>()).addAll(block));
        shared.entrySet()
                .removeIf(it -> (it.getKey().size() - 1) * it.getValue().size() <= HEADING_LINES);
        shared.keySet().stream()
                .sorted(Comparator.comparingInt(some -> -some.size()))
                .forEach(some -> section(
                        some.size() == all.size()
                                ? "In all " + counted(all)
                                : "In " + counted(some) + " (" + names(some) + ")",
                        shared.get(some)));
        owners.values().removeIf(shared::containsKey);
        for (Shown one : all) {
            List<String> own = one.blocks().stream()
                    .filter(owners::containsKey)
                    .flatMap(List::stream)
                    .toList();
            section(
                    one.id() + (one.signers().isEmpty() ? "" : ", signed by " + String.join(", ", one.signers())),
                    own.isEmpty() && !one.blocks().isEmpty() ? List.of("(only the shared values above)") : own);
        }
    }

    private static String counted(List<Shown> some) {
        return some.size() + " " + some.getFirst().id().kind() + " documents";
    }

    private static String names(List<Shown> some) {
        return some.stream().map(it -> it.id().name()).collect(Collectors.joining(", "));
    }

    private void section(String heading, List<String> content) {
        lines.add("");
        lines.add(heading + ":");
        content.forEach(line -> lines.add("  " + line));
    }
}

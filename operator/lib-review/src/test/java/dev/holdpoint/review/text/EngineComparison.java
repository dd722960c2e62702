package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.review.redaction.Redactor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asserts that a review has all that the engine's {@code show -json} has. It reads the plan by itself, and accepts a missing
 * value only for a reason in {@link Fate}. A review that says that it is shortened is judged together with its complete diff.
 */
public final class EngineComparison {
    static final Subject SUBJECT =
            new Subject("agents", "x", 1, "t", "r", "bot", "holdpoint/agents/x").planned(new byte[1]);

    private static final Map<String, String> ACTIONS = Map.of(
            "create",
            "will be created",
            "update",
            "update",
            "delete",
            "will be destroyed",
            "read",
            "will be read during apply",
            "forget",
            "removed from the state",
            "no-op",
            "");
    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("replace_because_cannot_update", "forces replacement"),
            Map.entry("replace_because_tainted", "tainted"),
            Map.entry("replace_by_request", "as requested"),
            Map.entry("replace_by_triggers", "replace_triggered_by"),
            Map.entry("delete_because_no_resource_config", "it is not in the configuration"),
            Map.entry("delete_because_no_module", "module is not in the configuration"),
            Map.entry("delete_because_no_move_target", "moved to an address"),
            Map.entry("delete_because_wrong_repetition", "count or for_each"),
            Map.entry("delete_because_count_index", "out of range"),
            Map.entry("delete_because_each_key", "not in for_each"),
            Map.entry("read_because_config_unknown", "not yet known"),
            Map.entry("read_because_dependency_pending", "changes pending"));
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?i)password|secret|token(?!s)|user_data|(api|access|private|encryption)_?key|credential");
    private static final Pattern SCRIPT = Pattern.compile("script(?!ion)|command|metadata");

    /** What became of a new value. */
    public enum Fate {
        SHOWN,
        KNOWN_AFTER_APPLY,
        MARKED_SENSITIVE,
        NAMED_LIKE_A_CREDENTIAL,
        CONTAINS_A_SECRET,
        LINE_OF_A_SCRIPT
    }

    private final Redactor redactor;
    private final String diff;
    private final Set<Fate> fates = EnumSet.noneOf(Fate.class);

    private EngineComparison(byte[] json) {
        ReviewModel model = Corpus.model(json, Optional.of(SUBJECT));
        Review.Published review = Review.published(model);
        redactor = model.redactor();
        diff = review.completeDiff()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElseGet(() -> Review.diffIn(review.markdown().replace("```diff\n", "```diff\n\n")));
        assertThat(review.markdown()).hasSizeLessThanOrEqualTo(Review.LIMIT);
        if (review.completeDiff().isPresent()) {
            assertThat(review.markdown())
                    .contains("](plan.diff)")
                    .containsPattern("omitted|[0-9]+ of [0-9]+ \\w+ shown");
        }
    }

    /** Compares, and throws at the first difference. */
    public static EngineComparison of(byte[] json) throws IOException {
        EngineComparison comparison = new EngineComparison(json);
        JsonNode plan = new ObjectMapper().readTree(json);
        plan.path("resource_changes").forEach(comparison::resource);
        plan.path("action_invocations").forEach(comparison::invocation);
        plan.path("output_changes").properties().stream()
                .filter(output -> !output.getValue().at("/actions/0").asText().equals("no-op"))
                .forEach(output -> assertThat(comparison.diff).contains("output \"" + output.getKey() + "\""));
        return comparison;
    }

    public Set<Fate> fates() {
        return fates;
    }

    /** All of the diff about one resource, with its collapsed attributes. */
    public String entry(String address) {
        String shown = " " + redactor.address(address) + " ";
        String folded = Pattern.quote("  # (same diff: " + redactor.address(address)) + "[,)].*";
        String entry = Stream.of(diff.split("\n\n"))
                .filter(part -> (part.strip().lines().findFirst().orElse("") + " ").contains(shown)
                        || part.lines().anyMatch(line -> line.matches(folded)))
                .collect(Collectors.joining("\n"));
        assertThat(entry).as("the diff of %s", address).isNotEmpty();
        return entry;
    }

    private void invocation(JsonNode action) {
        String entry = entry(action.path("address").asText());
        assertThat(entry).contains("will be invoked");
        EngineLeaf.of(action.path("config_values"))
                .forEach(leaf -> fates.add(fate(leaf, EngineLeaf.marked(action.path("config_sensitive")), entry)));
    }

    private void resource(JsonNode resource) {
        JsonNode change = resource.path("change");
        List<String> verbs =
                change.path("actions").valueStream().map(JsonNode::asText).toList();
        if (verbs.contains("no-op") && !change.has("importing") && !resource.has("previous_address")) {
            return;
        }
        String entry = entry(resource.path("address").asText());
        boolean replaced = verbs.containsAll(List.of("create", "delete"));
        verbs.forEach(verb -> assertThat(entry)
                .contains(replaced ? (verbs.getFirst().equals("delete") ? "-/+" : "+/-") : ACTIONS.get(verb)));
        String reason = resource.path("action_reason").asText();
        assertThat(entry)
                .contains(
                        REASONS.getOrDefault(reason, reason),
                        redactor.address(resource.path("previous_address").asText()));
        EngineLeaf.of(change.path("importing"))
                .forEach(id -> assertThat(entry)
                        .containsPattern("imported from .*" + Pattern.quote(redactor.string(id.text()))));
        if (change.path("after").isObject()) {
            values(change, entry);
        }
    }

    private void values(JsonNode change, String entry) {
        List<String> marked = Stream.of("before_sensitive", "after_sensitive")
                .flatMap(side -> EngineLeaf.marked(change.path(side)).stream())
                .toList();
        Set<EngineLeaf> before = new HashSet<>(EngineLeaf.of(change.path("before")));
        List<EngineLeaf> after = EngineLeaf.of(change.path("after"));
        Set<String> removed = entry.lines()
                .filter(line -> line.startsWith("- "))
                .map(line -> line.substring(1).strip())
                .collect(Collectors.toSet());
        for (EngineLeaf leaf : after) {
            if (!before.contains(leaf)) {
                fates.add(fate(leaf, marked, entry));
            } else if (leaf.line() && Collections.frequency(after, leaf) == 1) {
                assertThat(removed)
                        .as("an unchanged line is not shown as removed")
                        .doesNotContain(leaf.text());
            }
        }
        for (String path : EngineLeaf.marked(change.path("after_unknown"))) {
            assertThat(entry).as(path).containsAnyOf("known after apply", Redactor.MASK);
            fates.add(Fate.KNOWN_AFTER_APPLY);
        }
    }

    private Fate fate(EngineLeaf leaf, List<String> marked, String entry) {
        // The review shows once what a provider repeats in a second attribute.
        if (!Set.of("tags_all", "object", "yaml_body", "yaml_body_parsed").contains(leaf.attribute())) {
            assertThat(entry).contains(leaf.attribute());
        }
        String redacted = redactor.string(leaf.text());
        if (entry.lines().anyMatch(line -> (line.startsWith("+") || line.startsWith("!")) && line.contains(redacted))) {
            return redacted.equals(leaf.text())
                    ? Fate.SHOWN
                    : marked.stream().anyMatch(leaf::isBelow) ? Fate.MARKED_SENSITIVE : Fate.CONTAINS_A_SECRET;
        }
        if (entry.contains(Redactor.MASK) && marked.stream().anyMatch(leaf::isBelow)) {
            return Fate.MARKED_SENSITIVE;
        }
        if (entry.contains(Redactor.MASK) && CREDENTIAL.matcher(leaf.path()).find()) {
            return Fate.NAMED_LIKE_A_CREDENTIAL;
        }
        if (entry.contains("a script may contain secrets")
                && SCRIPT.matcher(leaf.path()).find()) {
            return Fate.LINE_OF_A_SCRIPT;
        }
        throw new AssertionError("the review lacks " + leaf + ":\n" + entry);
    }
}

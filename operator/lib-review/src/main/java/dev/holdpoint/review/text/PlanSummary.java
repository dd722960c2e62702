package dev.holdpoint.review.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import dev.holdpoint.review.redaction.Redactor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * {@code plan.json}: the redacted plan for machines, format {@code holdpoint.dev/plan/v1}. The verdict in a word, addresses, effects and changed
 * attributes; never variables, prior state, planned values or configuration.
 */
public final class PlanSummary {
    /** Changed attributes of one thing. */
    private static final int MOST_ATTRIBUTES = 200;

    private static final String REFUSED_BY = "refusedBy";

    private static final JsonFactory JSON = new JsonFactory();

    private static final ObjectMapper TREES = new ObjectMapper();
    private static final Set<String> UNCHANGED = Set.of(Effect.NOOP.word(), Effect.READ.word(), Effect.OPEN.word());

    private PlanSummary() {}

    /** The document, UTF-8, indented, with a line end. */
    public static byte[] of(ReviewModel model) {
        return write(model, true);
    }

    /** The document of a {@link ValuelessReview}. It lacks the list {@code changes}. */
    public static byte[] withoutChanges(ReviewModel model) {
        return write(model, false);
    }

    private static byte[] write(ReviewModel model, boolean changes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(out)) {
            json.useDefaultPrettyPrinter();
            json.writeStartObject();
            json.writeStringField("format", "holdpoint.dev/plan/v1");
            json.writeStringField("engine", safe(model.plan().engine().version(), model));
            json.writeStringField("verdict", VerdictJson.word(model.verdict(), model.quorum()));
            json.writeArrayFieldStart(REFUSED_BY);
            for (String rule : refusing(model.verdict())) {
                json.writeString(rule);
            }
            json.writeEndArray();
            json.writeStringField("tier", Sentences.word(model.verdict().tier().name()));
            VerdictJson.counts(json, EffectCounts.of(model.seen().predicted()));
            if (changes) {
                json.writeArrayFieldStart("changes");
                for (ClassifiedChange one : model.seen().classified()) {
                    change(json, one, model);
                }
                json.writeEndArray();
            }
            json.writeArrayFieldStart("outputs");
            for (OutputChange output : model.plan().outputs()) {
                json.writeStartObject();
                json.writeStringField("name", MarkdownText.line(model.redactor().ownSentence(output.name())));
                json.writeStringField("effect", output.effect().word());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeRaw("\n");
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return out.toByteArray();
    }

    private static SortedSet<String> refusing(Verdict verdict) {
        SortedSet<String> rules = new TreeSet<>();
        verdict.findings().stream()
                .filter(finding -> finding.severity() == Severity.REFUSE)
                .forEach(finding -> rules.add(finding.rule()));
        return rules;
    }

    /**
     * The rules by which a published plan is refused.
     *
     * @param document a {@code plan.json}, of which somebody else than the operator may have written every byte
     * @return none when it is not refused, or was written before this was said in it
     */
    public static Parsed<List<String>> refusedBy(byte[] document) {
        List<String> rules = new ArrayList<>();
        try (JsonParser json = JSON.createParser(document)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return new Parsed.Bad<>("a JSON object was expected");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean refusing = json.currentName().equals(REFUSED_BY);
                if (json.nextToken() == JsonToken.START_ARRAY && refusing) {
                    while (json.nextToken() == JsonToken.VALUE_STRING) {
                        rules.add(MarkdownText.line(json.getText()));
                    }
                }
                json.skipChildren();
            }
            return new Parsed.Ok<>(List.copyOf(rules));
        } catch (IOException e) {
            return new Parsed.Bad<>("it is no JSON, or not whole");
        }
    }

    /** Whether a published plan says that it needs no approval; false if it cannot be read. For display only. */
    public static boolean asksNobody(byte[] document) {
        try (JsonParser json = JSON.createParser(document)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                json.nextToken();
                if (json.currentName().equals("verdict")) {
                    return json.getText().equals(VerdictJson.NOBODY);
                }
                json.skipChildren();
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    /** The resources that a {@code plan.json} acts on, also under their addresses before a move. */
    public static PlannedResources resources(byte[] document) {
        Map<String, String> changes = new HashMap<>();
        try {
            for (JsonNode change : TREES.readTree(document).path("changes")) {
                boolean moved = change.has("previousAddress");
                if (moved || !UNCHANGED.contains(change.path("effect").asText())) {
                    String shown = change.path("effect") + " " + change.path("attributes");
                    changes.put(change.path("address").asText(), shown);
                    changes.put(
                            change.path(moved ? "previousAddress" : "address").asText(), shown);
                }
            }
        } catch (IOException e) {
            return PlannedResources.ANY;
        }
        return PlannedResources.of(changes);
    }

    private static void change(JsonGenerator json, ClassifiedChange one, ReviewModel model) throws IOException {
        PlannedAction action = one.action();
        Redactor redactor = model.redactor();
        json.writeStartObject();
        json.writeStringField("address", MarkdownText.line(redactor.address(action.address())));
        if (action.previousAddress().isPresent()) {
            json.writeStringField(
                    "previousAddress",
                    MarkdownText.line(redactor.address(action.previousAddress().get())));
        }
        json.writeStringField("type", MarkdownText.line(redactor.name(action.type())));
        json.writeStringField("effect", action.effect().word());
        if (one.role() instanceof TemplateRole.Member member) {
            json.writeBooleanField("predicted", true);
            json.writeStringField("constructPath", safe(member.path(), model));
        }
        json.writeStringField("holds", one.facts().known() ? one.facts().holds().word() : "unknown");
        Attributes attributes = Attributes.of(action, redactor);
        json.writeArrayFieldStart("attributes");
        for (Attributes.Row row : attributes.rows().limit(MOST_ATTRIBUTES).toList()) {
            json.writeStartObject();
            json.writeStringField("path", MarkdownText.line(row.path()));
            json.writeStringField("before", MarkdownText.line(row.before()));
            json.writeStringField("after", MarkdownText.line(row.after()));
            json.writeEndObject();
        }
        json.writeEndArray();
        if (attributes.all().size() > MOST_ATTRIBUTES) {
            json.writeNumberField("attributesOmitted", attributes.all().size() - MOST_ATTRIBUTES);
        }
        json.writeEndObject();
    }

    private static String safe(String text, ReviewModel model) {
        return MarkdownText.line(model.redactor().string(text));
    }
}

package dev.holdpoint.review.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.Checks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code check -o sarif}: the findings as SARIF 2.1.0 (OASIS, 2020), which code hosts show beside a pull request. A plan has
 * no source lines: a finding stands at the plan file, and its address is its logical location.
 */
public final class SarifJson {
    private static final JsonFactory JSON = new JsonFactory();

    private SarifJson() {}

    /**
     * The document as text, with a line end.
     *
     * @param verdict with redacted findings
     * @param plan name of the plan file, relative to where it is checked
     * @param version of Holdpoint
     */
    public static String of(Verdict verdict, String plan, String version) {
        List<Rule> rules = Checks.rules();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(out)) {
            json.useDefaultPrettyPrinter();
            json.writeStartObject();
            json.writeStringField("$schema", "https://json.schemastore.org/sarif-2.1.0.json");
            json.writeStringField("version", "2.1.0");
            json.writeArrayFieldStart("runs");
            json.writeStartObject();
            json.writeObjectFieldStart("tool");
            json.writeObjectFieldStart("driver");
            json.writeStringField("name", "Holdpoint");
            json.writeStringField("version", version);
            json.writeArrayFieldStart("rules");
            for (Rule rule : rules) {
                rule(json, rule);
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndObject();
            json.writeArrayFieldStart("results");
            for (Finding finding : verdict.findings()) {
                result(json, finding, rules, plan);
            }
            json.writeEndArray();
            json.writeEndObject();
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return out.toString(StandardCharsets.UTF_8) + "\n";
    }

    private static void rule(JsonGenerator json, Rule rule) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", rule.name());
        text(json, "shortDescription", rule.why());
        text(json, "fullDescription", "When " + rule.when() + ". Then: " + rule.outcome() + ".");
        json.writeEndObject();
    }

    private static void result(JsonGenerator json, Finding finding, List<Rule> rules, String plan) throws IOException {
        json.writeStartObject();
        json.writeStringField("ruleId", finding.rule());
        int index = rules.stream().map(Rule::name).toList().indexOf(finding.rule());
        if (index >= 0) {
            json.writeNumberField("ruleIndex", index);
        }
        json.writeStringField("level", level(finding.severity()));
        String steps = finding.remedy().stream().map(MarkdownText::line).collect(Collectors.joining(" "));
        text(json, "message", (MarkdownText.line(finding.saw()) + " " + steps).strip());
        json.writeArrayFieldStart("locations");
        json.writeStartObject();
        json.writeObjectFieldStart("physicalLocation");
        json.writeObjectFieldStart("artifactLocation");
        json.writeStringField("uri", plan);
        json.writeEndObject();
        json.writeObjectFieldStart("region");
        json.writeNumberField("startLine", 1);
        json.writeEndObject();
        json.writeEndObject();
        if (!finding.address().isEmpty()) {
            json.writeArrayFieldStart("logicalLocations");
            json.writeStartObject();
            json.writeStringField("fullyQualifiedName", MarkdownText.line(finding.address()));
            json.writeStringField("kind", "resource");
            json.writeEndObject();
            json.writeEndArray();
        }
        json.writeEndObject();
        json.writeEndArray();
        json.writeEndObject();
    }

    private static String level(Severity severity) {
        return switch (severity) {
            case REFUSE -> "error";
            case ASK -> "warning";
            case NOTE -> "note";
        };
    }

    private static void text(JsonGenerator json, String name, String text) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("text", text);
        json.writeEndObject();
    }
}

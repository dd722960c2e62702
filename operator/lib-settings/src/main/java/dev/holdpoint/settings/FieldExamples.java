package dev.holdpoint.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a short value that fits a field's schema, as one line of YAML. */
final class FieldExamples {
    private static final String DIGEST = "0123456789abcdef".repeat(4);

    /** A text's example is the first of these that fits its pattern. */
    private static final List<String> TEXTS = List.of(
            "example",
            "2027-01-31",
            "2027-01-31T18:00:00Z",
            "09:00",
            "6h",
            "https://example.com",
            "holdpoint@example.com",
            "AWS_REGION",
            "sts.amazonaws.com",
            "s3",
            "Acknowledge",
            "arn:aws:iam::123456789012:role/example",
            ".holdpoint/settings",
            RefNames.AGENTS + "example",
            "refs/pull/1/head",
            DIGEST,
            DIGEST.substring(0, 40),
            "example.com/image@sha256:" + DIGEST,
            DIGEST.substring(0, 43) + "=",
            "h1:" + DIGEST.substring(0, 43) + "=",
            "abcdefghijklmnopqrst");

    private FieldExamples() {}

    /** The field with a value, between backticks; only the value for an item of a list. */
    static String of(JsonNode schema, String field) {
        String name = Excerpt.marked(field.substring(field.lastIndexOf('.') + 1), 80);
        return "`" + (name.isEmpty() || name.endsWith("]") ? "" : name + ": ")
                + value(schema, name.replaceFirst("\\[.*", "")) + "`";
    }

    private static String value(JsonNode schema, String name) {
        if (schema.has("enum")) {
            return schema.get("enum").get(0).asText();
        }
        return switch (schema.path("type").asText()) {
            case "integer" -> String.valueOf(Math.max(1, schema.path("minimum").asLong()));
            case "boolean" -> "true";
            case "array" -> "[" + value(schema.path("items"), name) + "]";
            case "string" ->
                Stream.concat(Stream.of(usual(name)), TEXTS.stream())
                        .map(TextNode::valueOf)
                        .filter(text -> FieldSchema.outOfLimits(schema, text).isEmpty())
                        .findFirst()
                        .map(TextNode::toString)
                        .orElse("\"...\"");
            default -> mapping(schema);
        };
    }

    private static String mapping(JsonNode schema) {
        JsonNode fields = schema.path("properties");
        Stream<String> names = schema.has("required")
                ? schema.get("required").valueStream().map(JsonNode::asText)
                : fields.propertyStream().map(Map.Entry::getKey).limit(1);
        return names.map(name -> name + ": " + value(fields.path(name), name))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String usual(String name) {
        return switch (name) {
            case "address", "addresses", "gate", "ignore", "replace", "targets" -> "aws_db_instance.orders";
            case "type", "types" -> "aws_db_instance";
            case "attributes", "protections" -> "deletion_protection";
            case "owners", "settingsSigners" -> "ada";
            case "emails", "accounts", "requester", "requesters", "installers" -> "ada@example.com";
            case "account", "agents" -> "system:serviceaccount:holdpoint-agents:claude";
            case "publicKey", "hostKey", "attestorKey", "operatorKey" -> "ssh-ed25519 AAAA...";
            case "added" -> "2027-01-31T18:00:00Z";
            case "baseBranch" -> "main";
            case "path", "movedFrom" -> "live/prod";
            case "stack", "stacks" -> "prod";
            case "varFiles" -> "prod.tfvars";
            case "forge", "hosts" -> "git.example.com";
            case "source" -> "hashicorp/aws";
            case "version" -> "1.11.4";
            case "region" -> "eu-west-1";
            case "zone" -> "Europe/Berlin";
            case "kind" -> "ChangePolicy";

            case "rosterPin" -> DIGEST;
            default -> TEXTS.getFirst();
        };
    }
}

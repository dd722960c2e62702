package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Statements that the team adds to the policy of a bucket, a key or a table. The {@code Sid} of each starts with Holdpoint.
 *
 * @param file where they are kept, from the root of the folder
 * @param advice says what to do with "these statements"; the last sentence is about those that allow
 */
public record ResourcePolicy(String file, List<String> advice, List<ObjectNode> statements) {
    /** A policy document with only these statements. */
    public String text() {
        return statements.stream()
                .map(ObjectNode::toString)
                .collect(Collectors.joining(",\n  ", "{\"Version\": \"2012-10-17\", \"Statement\": [\n  ", "\n]}\n"));
    }

    /** Only the statements that allow; empty if there are none. */
    public Optional<ResourcePolicy> grants() {
        return Optional.of(statements.stream()
                        .filter(it -> it.path("Effect").asText().equals("Allow"))
                        .toList())
                .filter(allows -> !allows.isEmpty())
                .map(allows -> new ResourcePolicy(
                        file.replaceFirst("json$", "grants.json"), List.of(advice.getLast()), allows));
    }

    /** Admits Holdpoint's roles in these accounts. IAM refuses a principal that does not exist yet, so the condition names them. */
    static ObjectNode allow(
            String sid,
            String region,
            Collection<String> accounts,
            List<String> actions,
            Collection<String> resources) {
        ObjectNode statement = JsonNodeFactory.instance
                .objectNode()
                .put("Sid", "Holdpoint" + sid)
                .put("Effect", "Allow");
        ArrayNode principals = statement.putObject("Principal").putArray("AWS");
        actions.forEach(statement.putArray("Action")::add);
        resources.forEach(statement.putArray("Resource")::add);
        ArrayNode roles = statement.putObject("Condition").putObject("ArnLike").putArray("aws:PrincipalArn");
        for (String account : accounts) {
            String iam = "arn:" + AwsModule.partition(region) + ":iam::" + account;
            principals.add(iam + ":root");
            roles.add(iam + ":role/holdpoint-*");
        }
        return statement;
    }
}

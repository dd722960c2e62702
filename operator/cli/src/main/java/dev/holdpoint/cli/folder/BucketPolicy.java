package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.ports.backend.S3Backend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements of a bucket policy that keep everyone but the attestor and on-call from a written-back state. A lock only warns. */
public final class BucketPolicy {
    private static final String UNKNOWN = "ACCOUNT";

    private BucketPolicy() {}

    /** @param modules the first has the attestor's role */
    public static List<String> advice(Collection<S3Backend> states, List<AwsModule> modules) {
        List<String> accounts =
                modules.stream().flatMap(it -> it.account().stream()).toList();
        List<String> lines = new ArrayList<>();
        states.stream()
                .collect(Collectors.groupingBy(S3Backend::bucket, TreeMap::new, Collectors.toList()))
                .forEach((bucket, own) -> {
                    lines.add("Only a bucket policy stops `-lock=false`. Enable versioning on the bucket " + bucket
                            + ", and add these statements to its policy:");
                    statements(own, accounts.isEmpty() ? List.of(UNKNOWN) : accounts)
                            .forEach(it -> lines.add("  " + it));
                });
        lines.add(
                "First add everyone who reads these outputs to the last statement. Correct the ARNs if the attestor or on-call has another role.");
        return lines;
    }

    private static List<ObjectNode> statements(List<S3Backend> states, List<String> accounts) {
        List<String> objects = states.stream().map(WriteBackFiles::objectArn).toList();
        List<String> locks = objects.stream().map(it -> it + ".tflock").toList();
        List<String> writers = Stream.concat(
                        Stream.of(WriteBackFiles.roleArn(accounts.getFirst(), states.getFirst(), "attestor")),
                        accounts.stream().map(it -> WriteBackFiles.roleArn(it, states.getFirst(), "emergency")))
                .toList();
        return List.of(
                deny(List.of("s3:PutObject"), objects, writers),
                deny(List.of("s3:PutObject", "s3:DeleteObject"), locks, writers),
                deny(List.of("s3:DeleteObject", "s3:DeleteObjectVersion"), objects, List.of()),
                deny(List.of("s3:GetObject", "s3:GetObjectVersion"), objects, writers));
    }

    private static ObjectNode deny(List<String> actions, List<String> resources, List<String> except) {
        ObjectNode statement =
                JsonNodeFactory.instance.objectNode().put("Effect", "Deny").put("Principal", "*");
        actions.forEach(statement.putArray("Action")::add);
        resources.forEach(statement.putArray("Resource")::add);
        if (!except.isEmpty()) {
            except.forEach(
                    statement.putObject("Condition").putObject("ArnNotEquals").putArray("aws:PrincipalArn")::add);
        }
        return statement;
    }
}

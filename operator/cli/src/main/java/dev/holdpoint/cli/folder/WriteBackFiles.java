package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.ports.backend.S3Backend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The files of an {@link AwsModule} that let the attestor write states back, and deny those states to runs. Each state has a file of
 * data, so a later command only adds files, and no address from a repository becomes HCL.
 */
public final class WriteBackFiles {
    private WriteBackFiles() {}

    /** The attestor's role, and its access to these stacks' states. */
    public static Map<Path, String> forAttestor(AwsModule module, Map<String, S3Backend> states) {
        Map<Path, String> files = new LinkedHashMap<>();
        addCode(files, module.root().resolve("attestor.tf"), AwsModule.template("attestor.tf"));
        states.forEach((stack, backend) -> {
            ObjectNode data = JsonNodeFactory.instance
                    .objectNode()
                    .put("bucket", arn(backend, backend.bucket()))
                    .put("object", objectArn(backend))
                    .put(
                            "table",
                            backend.table().map(name -> tableArn(backend, name)).orElse(""))
                    .put("acl", backend.acl().isPresent());
            files.put(module.root().resolve("written-back/" + stack + ".json"), data + "\n");
        });
        return files;
    }

    /** @param roles the stacks whose roles are in the module */
    public static Map<Path, String> denials(AwsModule module, Collection<String> roles, Map<String, S3Backend> states) {
        Map<Path, String> files = new LinkedHashMap<>();
        addCode(files, module.root().resolve("denied.tf"), AwsModule.template("denied.tf"));
        roles.forEach(stack -> addCode(
                files,
                module.root().resolve("stack-" + stack + ".deny.tf"),
                AwsModule.template("deny.tf").replace("@STACK@", stack)));
        states.forEach((stack, backend) -> files.put(
                denial(module, stack), JsonNodeFactory.instance.objectNode().put("object", objectArn(backend)) + "\n"));
        return files;
    }

    /** Whether the module denies states, so that a new stack's roles need the denial too. */
    public static boolean hasDenials(AwsModule module) {
        return Files.exists(module.root().resolve("denied.tf"));
    }

    public static Path denial(AwsModule module, String stack) {
        return module.root().resolve("denied/" + stack + ".json");
    }

    /** The user may have edited the code. */
    private static void addCode(Map<Path, String> files, Path file, String text) {
        if (!Files.exists(file)) {
            files.put(file, text);
        }
    }

    public static String objectArn(S3Backend backend) {
        return arn(backend, backend.path());
    }

    private static String arn(S3Backend backend, String path) {
        return "arn:" + AwsModule.partition(backend.region()) + ":s3:::" + path;
    }

    private static String tableArn(S3Backend backend, String table) {
        return table.startsWith("arn:")
                ? table
                : "arn:" + AwsModule.partition(backend.region()) + ":dynamodb:" + backend.region() + ":*:table/"
                        + table;
    }

    /** The ARN of one of the roles that the module creates, such as {@code attestor}. */
    public static String roleArn(String account, S3Backend backend, String role) {
        return "arn:" + AwsModule.partition(backend.region()) + ":iam::" + account + ":role/holdpoint-" + role;
    }

    /** The step that gives the attestor its role. */
    public static String signInStep(String account, S3Backend backend) {
        return "kubectl -n holdpoint-system annotate serviceaccount attestor eks.amazonaws.com/role-arn="
                + roleArn(account, backend, "attestor")
                + " && kubectl -n holdpoint-system rollout restart deployment/attestor";
    }
}

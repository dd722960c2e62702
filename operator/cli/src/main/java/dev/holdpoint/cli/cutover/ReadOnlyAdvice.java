package dev.holdpoint.cli.cutover;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.ports.state.StateBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Says how to make a backend's state read-only. The lock is denied too where the backend allows that: an apply that gets the lock
 * changes the infrastructure before it finds that it cannot store the state.
 */
final class ReadOnlyAdvice {
    private ReadOnlyAdvice() {}

    static List<String> of(List<StateBackend> backends) {
        List<String> lines = new ArrayList<>();
        backends.stream()
                .filter(it -> it.type().equals("s3"))
                .collect(Collectors.groupingBy(it -> required(it, "bucket"), TreeMap::new, Collectors.toList()))
                .forEach((bucket, states) -> lines.addAll(s3(bucket, states)));
        backends.stream().filter(it -> !it.type().equals("s3")).forEach(it -> lines.addAll(other(it)));
        lines.add("Also revoke the pipeline's credentials that can change the infrastructure.");
        return lines;
    }

    private static List<String> other(StateBackend backend) {
        return switch (backend.type()) {
            case "gcs" -> gcs(backend);
            case "azurerm" -> azure(backend);
            case "remote" ->
                List.of("Lock the workspace under Settings > Locking, and disconnect it from version control: "
                        + backend.address());
            default ->
                List.of("Leave everyone only the permission to read " + backend.address()
                        + ", and none to write or lock it.");
        };
    }

    private static List<String> s3(String bucket, List<StateBackend> states) {
        ObjectNode statement =
                JsonNodeFactory.instance.objectNode().put("Effect", "Deny").put("Principal", "*");
        statement.putArray("Action").add("s3:PutObject").add("s3:DeleteObject");
        ArrayNode resources = statement.putArray("Resource");
        states.stream().map(ReadOnlyAdvice::arn).forEach(it -> resources.add(it).add(it + ".tflock"));
        return List.of(
                "Add this statement to the policy of the bucket " + bucket + ":",
                "  " + statement,
                "If the backend locks with DynamoDB, also deny the pipeline dynamodb:PutItem on that table.");
    }

    private static String arn(StateBackend backend) {
        String region = argument(backend, "region").orElse("");
        String key = workspace(backend)
                        .map(name -> argument(backend, "workspace_key_prefix").orElse("env:") + "/" + name + "/")
                        .orElse("")
                        .replaceFirst("^/", "")
                + required(backend, "key");
        return "arn:" + AwsModule.partition(region) + ":s3:::" + required(backend, "bucket") + "/" + key;
    }

    private static List<String> gcs(StateBackend backend) {
        String folder = argument(backend, "prefix")
                .map(it -> it.replaceAll("^/+|/+$", ""))
                .filter(it -> !it.isEmpty())
                .map(it -> it + "/")
                .orElse("");
        String object = "gs://" + required(backend, "bucket") + "/" + folder
                + workspace(backend).orElse("default") + ".tfstate";
        return List.of(
                "Put a hold on the state, so that nobody can replace or delete it:",
                "  gcloud storage objects update " + ShellWord.of(object) + " --temporary-hold",
                "A hold does not deny the lock, so also leave the pipeline only roles/storage.objectViewer on the bucket.");
    }

    private static List<String> azure(StateBackend backend) {
        String blob = required(backend, "key")
                + workspace(backend).map(name -> "env:" + name).orElse("");
        return List.of(
                "Take the state's lock for good, with a lease that does not expire:",
                "  az storage blob lease acquire --lease-duration -1 --auth-mode login --account-name "
                        + ShellWord.of(required(backend, "storage_account_name")) + " --container-name "
                        + ShellWord.of(required(backend, "container_name")) + " --blob-name " + ShellWord.of(blob));
    }

    private static Optional<String> workspace(StateBackend backend) {
        return Optional.of(backend.workspace()).filter(name -> !name.equals("default"));
    }

    private static Optional<String> argument(StateBackend backend, String name) {
        return Optional.ofNullable(backend.config().get(name));
    }

    /** An argument that comes from a Secret is not in the stack, so the user fills it in. */
    private static String required(StateBackend backend, String name) {
        return argument(backend, name).orElse("<" + name + ">");
    }
}

package dev.holdpoint.cli.install;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.KubeSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Moves the values that {@code init} took from variable files into one stack's Secret. It never replaces a value. */
final class StackSecretFiles {
    private final String stack;
    private final Path folder;

    /** In base64, by key. */
    private final Map<String, String> values = new TreeMap<>();

    private final List<String> inCluster = new ArrayList<>();

    private StackSecretFiles(String stack, Path folder) {
        this.stack = stack;
        this.folder = folder;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String key = file.getFileName().toString();
                // File managers and editors leave these.
                if (key.startsWith(".") || key.endsWith("~")) {
                    continue;
                }
                if (!key.matches("[-.\\w]+") || !Files.isRegularFile(file)) {
                    throw UserError.badInput(
                            file
                                    + " must be a file whose name has only letters, digits, '-', '_' and '.'; rename or remove it");
                }
                values.put(key, Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + e.getMessage() + "; check the permissions of " + folder);
        }
    }

    /** One entry for each stack that has values. */
    static List<StackSecretFiles> read(PrivateFolder local, FolderSettings settings) {
        return settings.all(InfrastructureStack.class).stream()
                .map(stack -> stack.getMetadata().getName())
                .filter(stack -> Files.isDirectory(local.stackSecrets(stack)))
                .map(stack -> new StackSecretFiles(stack, local.stackSecrets(stack)))
                .filter(files -> !files.values.isEmpty())
                .toList();
    }

    /** The command that creates the Secret without {@code install}. */
    String command() {
        return "kubectl create secret generic " + stack + " -n " + KubeSecrets.NAMESPACE + " --from-file="
                + ShellWord.of(folder);
    }

    void store(KubernetesClient client, ProgressLog log) {
        try {
            addMissing(client, log);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw KubeFailure.of("write the Secret " + stack, e);
            }
            log.warn("you may not write the Secret " + stack + ". Have an administrator run `" + command()
                    + "`, and delete that folder.");
        }
    }

    private void addMissing(KubernetesClient client, ProgressLog log) {
        Secret found = client.secrets()
                .inNamespace(KubeSecrets.NAMESPACE)
                .withName(stack)
                .get();
        Map<String, String> before = found == null ? Map.of() : found.getData();
        Map<String, String> added = new TreeMap<>(values);
        added.keySet().removeAll(before.keySet());
        if (found == null) {
            client.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(KubeSecrets.NAMESPACE)
                            .withName(stack)
                            .endMetadata()
                            .withData(added)
                            .build())
                    .create();
        } else if (!added.isEmpty()) {
            client.resource(found.edit().addToData(added).build()).update();
        }
        if (!added.isEmpty()) {
            log.ok("added to the Secret " + stack + ": " + String.join(", ", added.keySet()));
        }
        values.forEach((key, value) -> {
            if (added.containsKey(key) || value.equals(before.get(key))) {
                inCluster.add(key);
            } else {
                log.warn(key + " in the Secret " + stack + " differs from " + folder.resolve(key)
                        + ", and is kept. Delete the file, or remove the key from the Secret and run this again.");
            }
        });
    }

    /** Deletes the files whose values {@link #store} saw in the cluster. An agent on this machine could read them. */
    void deleteStored(ProgressLog log) {
        for (String key : inCluster) {
            try {
                Files.deleteIfExists(folder.resolve(key));
            } catch (IOException e) {
                throw UserError.stalled("Holdpoint is installed, but " + folder.resolve(key)
                        + " cannot be deleted; delete it yourself");
            }
        }
        if (!inCluster.isEmpty()) {
            log.ok("deleted the local copy of " + String.join(", ", inCluster) + " in " + folder);
        }
    }
}

package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes the keys and Git credentials that {@code init} prepared to the cluster. It never replaces a Secret. */
final class RoleSecretFile {
    private static final List<String> NAMES =
            List.of("operator-signing", "attestor-signing", "operator-git", "attestor-git");

    private final KubernetesClient client;
    private final Path file;
    private final Map<String, Secret> prepared = new LinkedHashMap<>();

    RoleSecretFile(KubernetesClient client, Path file) {
        this.client = client;
        this.file = file;
        if (Files.exists(file)) {
            ManifestFile.read(file, SettingsReader.text(file), List.of("Secret"), Namespaces.SYSTEM, Namespaces.CONSOLE)
                    .forEach(secret -> prepared.put(secret.getMetadata().getName(), (Secret) secret));
        }
    }

    /** Checks that each Secret is in the cluster or in the file, and that cluster, file and folder agree on the keys. */
    void require(ChartValues values, List<ChangeRepository> repositories) {
        if (!values.tree().at("/console/enabled").asBoolean()) {
            // The chart creates the console's namespace only with the console.
            prepared.values().removeIf(it -> it.getMetadata().getNamespace().equals(Namespaces.CONSOLE));
        }
        for (String role : List.of("operator", "attestor")) {
            Optional.ofNullable(prepared.get(role + "-signing"))
                    .filter(secret -> !belongs(role, data(secret), values, repositories))
                    .ifPresent(secret -> {
                        throw UserError.badInput(
                                "the keys of the " + role + " in " + file
                                        + " are not those that the folder's values and repository"
                                        + " name. They are from another `holdpoint init`; name the right folder with --secrets.");
                    });
        }
        if (!mayRead()) {
            return;
        }
        for (String name : NAMES) {
            Secret found = find(name);
            if (found == null && !prepared.containsKey(name)) {
                throw UserError.badInput(
                        "the Secret " + name + " is neither in the cluster nor in " + file
                                + ". `holdpoint init` wrote that"
                                + " file on the machine where it ran; install from there, or name its folder with --secrets. If an earlier"
                                + " installation deleted it, see docs/operate/disaster-recovery.md, or docs/install/install.md, \"Start again\".");
            }
            if (found != null && isKey(name) && prepared.containsKey(name) && !contains(found, prepared.get(name))) {
                throw UserError.badInput("the Secret " + name + " in the cluster has other keys than " + file
                        + ". Keys are never replaced;"
                        + " move the file away to keep the cluster's, or see docs/security/keys.md to rotate them.");
            }
        }
    }

    /** A key that a KMS encrypted cannot be compared here; its role checks it at startup. */
    private static boolean belongs(
            String role, Map<String, String> data, ChartValues values, List<ChangeRepository> repositories) {
        if (data.containsKey("states")) {
            try {
                HybridCipher.of(decoded(data.get("states")), values.statesKey());
            } catch (Stalled e) {
                return false;
            }
        }
        return !data.containsKey("key")
                || (SshPrivateKey.parse(decoded(data.get("key"))) instanceof Parsed.Ok<SshPrivateKey>(var key)
                        && repositories.stream()
                                .map(repository -> role.equals("operator")
                                        ? repository.getSpec().operatorKey
                                        : repository.getSpec().attestorKey)
                                .allMatch(line -> SshPublicKey.parseLine(line).equals(new Parsed.Ok<>(key.key()))));
    }

    private static String decoded(String base64) {
        return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    /** The Secrets that the cluster has with other values than the file. Somebody may have rotated a token there. */
    List<String> differing() {
        return prepared.keySet().stream()
                .filter(name -> Optional.ofNullable(find(name))
                        .filter(found -> !contains(found, prepared.get(name)))
                        .isPresent())
                .toList();
    }

    /** Creates the Secrets that the cluster lacks, and returns their names. */
    List<String> apply() {
        if (prepared.isEmpty()) {
            return List.of();
        }
        if (!mayRead()) {
            throw UserError.stalled(
                    "the chart is installed, but you may not manage Secrets. Have an administrator run `kubectl create -f "
                            + file + "`, delete that file, and run this again.");
        }
        List<String> written = new ArrayList<>();
        prepared.forEach((name, secret) -> {
            if (find(name) == null) {
                KubeFailure.of(
                        "create the Secret " + name,
                        () -> client.resource(secret).create());
                written.add(name);
            }
        });
        return written;
    }

    /** Deletes the local copy, which an agent on this machine could read. Returns whether there was one. */
    boolean deleteFile() {
        try {
            return Files.deleteIfExists(file);
        } catch (IOException e) {
            throw UserError.stalled("Holdpoint is installed, but " + file + " cannot be deleted; delete it yourself");
        }
    }

    private static boolean isKey(String name) {
        return name.endsWith("-signing");
    }

    private static boolean contains(Secret found, Secret wanted) {
        return data(found).entrySet().containsAll(data(wanted).entrySet());
    }

    private static Map<String, String> data(Secret secret) {
        Map<String, String> data = new HashMap<>(secret.getData());
        secret.getStringData()
                .forEach((key, text) ->
                        data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        return data;
    }

    private boolean mayRead() {
        try {
            client.secrets()
                    .inNamespace(Namespaces.SYSTEM)
                    .withName(NAMES.getFirst())
                    .get();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == java.net.HttpURLConnection.HTTP_FORBIDDEN) {
                return false;
            }
            throw KubeFailure.of("read the Secret " + NAMES.getFirst(), e);
        }
    }

    private Secret find(String name) {
        String namespace = name.equals("console-git") ? Namespaces.CONSOLE : Namespaces.SYSTEM;
        return ClusterObjects.secret(client, namespace, name).orElse(null);
    }
}

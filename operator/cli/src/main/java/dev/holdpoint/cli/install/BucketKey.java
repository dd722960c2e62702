package dev.holdpoint.cli.install;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The attestor's access key for the buckets of state copies and backends, which {@code install} takes from its environment. */
final class BucketKey {
    private static final String ID = "HOLDPOINT_COPIES_ACCESS_KEY_ID";
    private static final String SECRET = "HOLDPOINT_COPIES_SECRET_ACCESS_KEY";
    private static final String NAME = "attestor-git";

    private final String url;
    private final String id;
    private final String secret;

    private BucketKey(String url, String id, String secret) {
        this.url = url;
        this.id = id;
        this.secret = secret;
    }

    /** Empty if the environment has no key, or no repository has a bucket. An observed one counts, for its later cutover. */
    static Optional<BucketKey> of(
            Map<String, String> environment,
            List<ChangeRepository> repositories,
            List<InfrastructureStack> stacks,
            boolean kms) {
        String id = environment.getOrDefault(ID, "").strip();
        String secret = environment.getOrDefault(SECRET, "").strip();
        List<String> urls = repositories.stream()
                .filter(repository -> repository.getSpec().stateCopies != null
                        || stacks.stream()
                                .map(InfrastructureStack::getSpec)
                                .anyMatch(stack -> stack.repository.equals(
                                                repository.getMetadata().getName())
                                        && hasBucket(stack)))
                .map(repository -> repository.getSpec().url)
                .toList();
        if (urls.isEmpty() || (id.isEmpty() && secret.isEmpty())) {
            return Optional.empty();
        }
        if (id.isEmpty() || secret.isEmpty()) {
            throw UserError.badInput("set both " + ID + " and " + SECRET + ", or neither");
        }
        if (kms || urls.size() > 1) {
            throw UserError.badInput(
                    ID + " is for one repository with a bucket, and keys without a KMS. Unset it and " + SECRET
                            + ", and add the keys to the Secret " + NAME
                            + " yourself (docs/operate/disaster-recovery.md).");
        }
        return Optional.of(new BucketKey(urls.getFirst(), id, secret));
    }

    private static boolean hasBucket(StackSpec stack) {
        return stack.backend != null || (stack.observes() && stack.observe.backend.equals("s3"));
    }

    /** Adds the key to the repository's entry, unless that has one. */
    void store(KubernetesClient client, ProgressLog log) {
        Secret stored = KubeFailure.of(
                "read the Secret " + NAME,
                () -> client.secrets()
                        .inNamespace(Namespaces.SYSTEM)
                        .withName(NAME)
                        .require());
        String prefix = entry(stored);
        Map<String, String> wanted = Map.of(
                prefix + "copies-access-key-id", encoded(id), prefix + "copies-secret-access-key", encoded(secret));
        Map<String, String> data = new HashMap<>(stored.getData());
        if (data.entrySet().containsAll(wanted.entrySet())) {
            return;
        }
        if (wanted.keySet().stream().anyMatch(data::containsKey)) {
            log.warn("the Secret " + NAME + " has another key for the bucket than " + ID
                    + ", and keeps it. To rotate the key, edit that Secret.");
            return;
        }
        data.putAll(wanted);
        stored.setData(data);
        KubeFailure.of(
                "add the bucket's key to the Secret " + NAME,
                () -> client.resource(stored).update());
        log.ok("the bucket's key is stored in the Secret " + NAME);
    }

    /** The prefix of the repository's keys in the Secret. */
    private String entry(Secret stored) {
        return stored.getData().entrySet().stream()
                .filter(it -> it.getKey().equals("url") || it.getKey().endsWith(".url"))
                .filter(it -> new String(Base64.getMimeDecoder().decode(it.getValue()), StandardCharsets.UTF_8)
                        .strip()
                        .equals(url))
                .map(it -> it.getKey().replaceFirst("url$", ""))
                .findFirst()
                .orElseThrow(() -> UserError.stalled("the Secret " + NAME + " has no entry for " + url
                        + "; add one (docs/install/forges.md#credentials), and run this again"));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}

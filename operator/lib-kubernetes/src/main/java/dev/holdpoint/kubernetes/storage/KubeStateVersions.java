package dev.holdpoint.kubernetes.storage;

import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHistory;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.ports.state.StateVersions;
import dev.holdpoint.ports.state.StoredCandidate;
import dev.holdpoint.ports.state.StoredVersion;
import dev.holdpoint.ports.state.StoredVersion.Facts;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds a stack's versions and candidates by the metadata of their Secrets. */
public final class KubeStateVersions implements StateVersions {
    private static final String SECRETS = "/api/v1/namespaces/" + Namespaces.STATE + "/secrets";

    private final KubernetesClient client;
    private final Cipher cipher;

    public KubeStateVersions(KubernetesClient client, Cipher cipher) {
        this.client = client;
        this.cipher = cipher;
    }

    @Override
    public StateHistory list(StackState stack) {
        String name = stack.getSpec().stack;
        List<StatePart> parts = parts(StoredSecret.Kind.STATE, name).stream()
                .filter(part -> !RecoveredStates.isUnsigned(part, stack))
                .toList();
        Map<List<String>, StoredVersion> versions = new LinkedHashMap<>();
        Set<String> listed = new HashSet<>();
        for (StatePart part : parts) {
            part.listed().ifPresent(secrets -> {
                listed.addAll(secrets);
                versions.put(
                        secrets,
                        new StoredVersion(secrets, part.created(), VersionAnnotations.read(part.annotations())));
            });
        }
        Optional<StoredVersion> current = Optional.ofNullable(stack.getStatus())
                .map((StackStateStatus status) -> status.current)
                .map(pointer -> current(pointer, parts));
        List<StatePart> older = parts.stream()
                .filter(part -> !part.annotations().containsKey(ByteSecrets.COUNT))
                .toList();
        for (List<StatePart> state : StatePart.group(older)) {
            List<String> secrets = state.stream().map(StatePart::name).toList();
            if (!listed.contains(secrets.getLast())) {
                versions.put(secrets, new StoredVersion(secrets, state.getLast().created(), Optional.empty()));
            }
        }
        current.ifPresent(version -> {
            versions.keySet()
                    .removeIf(secrets ->
                            secrets.getLast().equals(version.secrets().getLast()));
            versions.put(version.secrets(), version);
        });
        return new StateHistory(List.copyOf(versions.values()), current, candidates(name));
    }

    /** The StackState is the authority on the current version, whatever its Secrets say. */
    private static StoredVersion current(StateVersion pointer, List<StatePart> parts) {
        StatePart last = parts.stream()
                .filter(part -> part.name().equals(pointer.secrets.getLast()))
                .findFirst()
                .orElse(null);
        Optional<String> change = Optional.ofNullable(last)
                .flatMap(part -> VersionAnnotations.read(part.annotations()))
                .flatMap(Facts::change);
        return new StoredVersion(
                pointer.secrets, last == null ? Instant.EPOCH : last.created(), Optional.of(Facts.of(pointer, change)));
    }

    private List<StoredCandidate> candidates(String stack) {
        Map<String, List<StatePart>> byId = parts(StoredSecret.Kind.CANDIDATE, stack).stream()
                .filter(part -> part.label(StateBytes.CANDIDATE_LABEL).isPresent())
                .sorted(Comparator.comparingInt(StatePart::index))
                .collect(Collectors.groupingBy(
                        part -> part.label(StateBytes.CANDIDATE_LABEL).orElseThrow()));
        List<StoredCandidate> candidates = new ArrayList<>();
        byId.forEach((id, parts) -> candidates.add(new StoredCandidate(
                id,
                parts.getLast()
                        .listed()
                        .orElseGet(() -> parts.stream().map(StatePart::name).toList()),
                parts.getLast().created())));
        return candidates;
    }

    private List<StatePart> parts(StoredSecret.Kind kind, String stack) {
        List<StatePart> parts = new ArrayList<>();
        return KubeFailure.of("list the Secrets of " + stack + " in " + Namespaces.STATE, () -> {
            new MetadataPages(client)
                    .each(
                            SECRETS,
                            "type=" + kind.type(),
                            StateBytes.STACK_LABEL + "=" + stack,
                            meta -> StatePart.of(stack, meta).ifPresent(parts::add));
            return parts;
        });
    }

    @Override
    public byte[] read(StoredVersion version) {
        byte[] state = open(version.secrets());
        version.facts().ifPresent(said -> {
            if (Facts.read(state)
                    .filter(found -> found.digest().equals(said.digest())
                            && found.serial() == said.serial()
                            && found.lineage().equals(said.lineage()))
                    .isEmpty()) {
                throw new Stalled("the Secrets " + version.secrets() + " in " + Namespaces.STATE
                        + " do not contain the state with serial " + said.serial() + " and digest " + said.digest()
                        + "; use another version");
            }
        });
        return state;
    }

    @Override
    public byte[] read(StoredCandidate candidate) {
        return open(candidate.secrets());
    }

    @Override
    public void markExpired(String stack, Set<String> secrets, long fence) {
        for (StatePart part : parts(StoredSecret.Kind.STATE, stack)) {
            Optional<String> mark =
                    secrets.contains(part.name()) && part.annotations().containsKey(ByteSecrets.COUNT)
                            ? Optional.of(Long.toString(fence))
                            : Optional.empty();
            if (!mark.equals(part.label(StateVersion.EXPIRED_LABEL))) {
                KubeFailure.of("label the Secret " + part.name(), () -> label(part.name(), mark));
            }
        }
    }

    /** Empty if retention has deleted the Secret since it was listed. */
    private Optional<Secret> label(String name, Optional<String> mark) {
        return Optional.ofNullable(client.secrets()
                        .inNamespace(Namespaces.STATE)
                        .withName(name)
                        .get())
                .map(secret -> {
                    Map<String, String> labels = secret.getMetadata().getLabels();
                    labels.remove(StateVersion.EXPIRED_LABEL);
                    mark.ifPresent(value -> labels.put(StateVersion.EXPIRED_LABEL, value));
                    return client.resource(secret).update();
                });
    }

    /** The first Secret of a state as it is stored, which tells whether and to which key the state is encrypted. */
    public byte[] firstPart(List<String> secrets) {
        return stored(secrets.subList(0, 1));
    }

    private byte[] stored(List<String> secrets) {
        return new ByteSecrets(client, Namespaces.STATE, StoredSecret.Kind.STATE.type()).read(secrets);
    }

    private byte[] open(List<String> secrets) {
        byte[] state;
        try {
            state = StoredState.open(stored(secrets), cipher, StateStore.MAX_STATE + 1);
        } catch (IOException e) {
            throw new Stalled(
                    "the Secrets " + secrets + " in " + Namespaces.STATE
                            + " are damaged or incomplete; use another version",
                    e);
        }
        if (state.length > StateStore.MAX_STATE) {
            throw new Stalled("the state in " + secrets.getFirst() + " is larger than " + (StateStore.MAX_STATE >> 20)
                    + " MiB; read it with `holdpoint state open`");
        }
        return state;
    }
}

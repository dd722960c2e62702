package dev.holdpoint.attestor.versions;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.apply.VersionRetention;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.state.StateHistory;
import dev.holdpoint.ports.state.StateVersions;
import dev.holdpoint.ports.state.StoredVersion;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateFloor;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the expired versions of one stack's state. Retention deletes them; it has no keys, so it could verify neither the
 * signed settings nor the copies.
 */
public final class ExpiredVersionMarker {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiredVersionMarker.class);

    /** How soon to look again when the reason for keeping a version can end without an apply. */
    static final Duration AGAIN = Duration.ofHours(6);

    private final Ports ports;
    private final Changes changes;
    private final StateVersions versions;
    private final Function<ChangeRepository, Optional<CopyArchive>> archives;

    /** @param archives asked only for a repository that is in force; empty if it has no state copies */
    public ExpiredVersionMarker(
            Ports ports,
            Changes changes,
            StateVersions versions,
            Function<ChangeRepository, Optional<CopyArchive>> archives) {
        this.ports = ports;
        this.changes = changes;
        this.versions = versions;
        this.archives = archives;
    }

    /** Empty if none of the policies opts in. */
    static Optional<VersionRetention> retention(Stream<ChangePolicy> policies) {
        return policies.map(policy -> policy.getSpec().stateRetention)
                .filter(Objects::nonNull)
                .map(spec -> new VersionRetention(
                        spec.keepVersions,
                        Duration.ofDays(spec.keepDays),
                        Duration.ofHours(spec.keepIntermediateHours)))
                .reduce(VersionRetention::and);
    }

    /**
     * @param readers the stacks that read this stack's outputs
     * @return when to look again if neither the state nor the settings change; empty for never
     * @throws Stalled if the settings are not in force, or the state is older than the ledger says
     */
    public Optional<Instant> mark(InfrastructureStack stack, List<String> readers) {
        String name = stack.getMetadata().getName();
        StackState state = ports.stateStore()
                .find(name)
                .filter(it -> it.getStatus() != null && it.getStatus().current != null && it.getStatus().lock == null)
                .orElseThrow(() -> new Unavailable("the stack is locked or has no state"));
        ChangeRepository repository = ports.settings()
                .repository(stack.getSpec().repository)
                .orElseThrow(() -> new Stalled("its ChangeRepository is missing"));
        LedgerReader reader = ports.ledgers().apply(repository);
        History ledger = reader.read(LedgerHeads.of(state));
        SettingsInForce settings = switch (ports.settingsVerifier().settings(name, ledger::settings)) {
            case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) -> throw new Stalled(why);
            case SettingsVerifier.Finding.InForce<SettingsInForce>(var found) -> found;
        };
        StateFloor.problem(name, ledger, state).ifPresent(why -> {
            throw new Stalled(why);
        });
        Optional<VersionRetention> retention = retention(settings.policies().stream());
        if (retention.isEmpty()) {
            versions.markExpired(name, Set.of(), state.getStatus().fence);
            return Optional.empty();
        }
        StateHistory history = versions.list(state);
        Instant now = ports.clock().instant();
        OpenChangeReferences open = OpenChangeReferences.of(changes, name, readers);
        VersionRetention.Expired<StoredVersion> expired = retention
                .get()
                .expired(
                        former(history, recordedSerials(reader, name, history), open.secrets()),
                        history.current().orElseThrow().stored(),
                        open.since(),
                        now);
        Optional<List<StoredVersion>> copied = copied(settings.repository(), name, expired.finals());
        Set<StoredVersion> deletable = new HashSet<>(expired.intermediate());
        copied.ifPresent(deletable::addAll);
        versions.markExpired(name, secretsOnlyOf(deletable, history), state.getStatus().fence);
        int uncopied = expired.finals().size() - copied.map(List::size).orElse(0);
        if (!deletable.isEmpty() || uncopied > 0) {
            LOG.info("stack={} versions-expired={} kept-without-copy={}", name, deletable.size(), uncopied);
        }
        boolean waits = expired.waitsForChange() || (uncopied > 0 && copied.isPresent());
        return Stream.concat(expired.nextExpiry().stream(), waits ? Stream.of(now.plus(AGAIN)) : Stream.empty())
                .min(Comparator.naturalOrder());
    }

    /** The serials at which an apply began or ended. They are final, whatever the Secrets' metadata suggests. The ledger is read back to the oldest intermediate version. */
    private static Set<Long> recordedSerials(LedgerReader ledger, String stack, StateHistory history) {
        Set<Long> serials = new HashSet<>();
        Optional<Long> oldest = history.versions().stream()
                .filter(version -> history.kind(version) == StateHistory.Kind.INTERMEDIATE)
                .flatMap(version -> version.serial().stream())
                .min(Comparator.naturalOrder());
        Iterator<Entry> entries = oldest.isEmpty()
                ? Collections.emptyIterator()
                : ledger.newestFirst().iterator();
        while (entries.hasNext()) {
            Optional<ChangeEnded.StateMove> move = Optional.of(entries.next())
                    .filter(entry -> entry.field("Stack").equals(stack)
                            && entry.attachments().isEmpty())
                    .flatMap(entry -> Fact.of(entry, Map.of()).orThrow() instanceof ChangeEnded end
                            ? end.state()
                            : Optional.empty());
            move.ifPresent(it -> serials.addAll(List.of(it.serialBefore(), it.serialAfter())));
            if (move.filter(it -> it.serialBefore() < oldest.orElseThrow()).isPresent()) {
                break;
            }
        }
        return serials;
    }

    /**
     * The versions that can expire. Those of an earlier release are left out, and so is one that an interrupted apply never
     * made current: it may be the only record of what that apply created.
     */
    private static List<VersionRetention.Version<StoredVersion>> former(
            StateHistory history, Set<Long> recorded, Set<String> named) {

        // Without the version that was current under such a serial, the unused one would be taken for it.
        Set<Long> alsoUnused = new HashSet<>();
        history.versions().stream()
                .filter(version -> history.kind(version) == StateHistory.Kind.UNUSED)
                .forEach(version -> alsoUnused.add(version.serial().orElseThrow()));
        List<VersionRetention.Version<StoredVersion>> former = new ArrayList<>();
        for (StoredVersion version : history.versions()) {
            StateHistory.Kind kind = history.kind(version);
            if (kind == StateHistory.Kind.FINAL || kind == StateHistory.Kind.INTERMEDIATE) {
                long serial = version.serial().orElseThrow();
                boolean isFinal = kind == StateHistory.Kind.FINAL || recorded.contains(serial);
                former.add(new VersionRetention.Version<>(
                        version,
                        serial,
                        version.fence().orElseThrow(),
                        version.stored(),
                        isFinal,
                        named.contains(version.secrets().getLast()) || alsoUnused.contains(serial)));
            }
        }
        return former;
    }

    /** The versions that are known to have a copy: none if the store does not answer, and empty if there is no store. */
    private Optional<List<StoredVersion>> copied(
            ChangeRepository repository, String stack, List<StoredVersion> finals) {
        if (finals.isEmpty()) {
            return Optional.of(List.of());
        }
        try {
            return archives.apply(repository)
                    .map(archive -> finals.stream()
                            .filter(version -> archive.isCopied(identity(stack, version)))
                            .toList());
        } catch (Unavailable | Stalled e) {
            LOG.warn("stack={} copies=unknown why={}", stack, e.getMessage());
            return Optional.of(List.of());
        }
    }

    private static StateIdentity identity(String stack, StoredVersion version) {
        StoredVersion.Facts facts = version.facts().orElseThrow();
        return new StateIdentity(stack, facts.lineage(), facts.serial(), Sha256.parse(facts.digest()));
    }

    private static Set<String> secretsOnlyOf(Set<StoredVersion> deletable, StateHistory history) {
        Set<String> secrets = new HashSet<>();
        deletable.forEach(version -> secrets.addAll(version.secrets()));
        history.versions().stream()
                .filter(version -> !deletable.contains(version))
                .forEach(version -> version.secrets().forEach(secrets::remove));
        return secrets;
    }
}

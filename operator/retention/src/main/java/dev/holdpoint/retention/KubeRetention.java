package dev.holdpoint.retention;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old logs and candidates, the state versions that the attestor marked as expired, and plans that are no longer needed:
 * first the plan object, then its Secrets, so that no plan exists without its
 * bytes. A crash in between leaves unreferenced Secrets, which are deleted a day later. Two instances can safely run at
 * once, because each deletes exactly the version that it read, or nothing.
 */
public final class KubeRetention {
    /** See {@link UnusedSince}. */
    public static final Duration GRACE = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(KubeRetention.class);
    private static final String PLANS =
            "/apis/holdpoint.dev/v1alpha1/namespaces/" + Namespaces.STATE + "/infrastructureplans";

    private final KubernetesClient client;
    private final StorageObservation observation;
    private final ExpiredVersions versions;
    private final RetentionLease lease;
    private final Clock clock;
    private final long budget;
    private final UnusedSince unneeded = new UnusedSince(GRACE);
    private long deleted;

    /** @param budget bytes that states and plans may take of the cluster's etcd */
    public KubeRetention(KubernetesClient client, Clock clock, long budget) {
        this.client = client;
        this.observation = new StorageObservation(client);
        this.versions = new ExpiredVersions(client);
        this.lease = new RetentionLease(client, clock);
        this.clock = clock;
        this.budget = budget;
    }

    /** How many objects this process has deleted. */
    public long deleted() {
        return deleted;
    }

    /**
     * One look at everything, told where people look.
     *
     * @return how much room is taken after it
     */
    public StorageUsage look() {
        // Bytes are there before their plan is, and a plan after its change.
        List<StoredSecret> pieces = new ArrayList<>(observation.pieces());
        List<PlanObservation> plans = observation.plans();
        RetentionPolicy need = need(pieces, plans);
        Set<String> due = due(pieces, plans, need);
        for (PlanObservation plan : plans) {
            if (due.contains(plan.uid())) {
                tried(
                        "plan " + plan.name() + " of " + plan.change(),
                        () -> delete(plan, pieces, (now, it) -> now.of(it).isEmpty()));
            }
        }
        makeRoom(plans.stream().filter(need::canSpare).toList(), pieces);
        List<StoredSecret> loose =
                pieces.stream().filter(piece -> due.contains(piece.uid())).toList();
        Set<String> named = loose.isEmpty() ? Set.of() : names(observation.plans());
        versions.unnamed(loose).stream()
                .filter(piece -> !named.contains(piece.name()))
                .forEach(piece -> tried(piece.kind().word() + " " + piece.name(), () -> {
                    if (piece.kind() != StoredSecret.Kind.STATE || versions.isMarkValid(piece)) {
                        delete(piece, pieces);
                    }
                }));
        LogExpiry.due(pieces, budget, clock.instant())
                .forEach(part -> tried("log " + part.name(), () -> delete(part, pieces)));
        StorageUsage room = StorageUsage.of(budget, pieces);
        lease.write(room);
        return room;
    }

    /** Deletes the largest plans first, so that few changes lose theirs. */
    private void makeRoom(List<PlanObservation> spare, List<StoredSecret> pieces) {
        Map<String, Long> sizes = pieces.stream().collect(Collectors.toMap(StoredSecret::name, StoredSecret::bytes));
        Comparator<PlanObservation> bySize = Comparator.comparingLong(plan -> plan.pieces().stream()
                .mapToLong(name -> sizes.getOrDefault(name, 0L))
                .sum());
        for (PlanObservation plan : spare.stream().sorted(bySize.reversed()).toList()) {
            if (!PlanShare.of(budget)
                    .isCrowded(StorageUsage.of(budget, pieces).taken().get(StoredSecret.Kind.PLAN))) {
                return;
            }
            tried(
                    "plan " + plan.name() + " of " + plan.change(),
                    () -> delete(plan, pieces, RetentionPolicy::canSpare));
        }
    }

    private RetentionPolicy need(List<StoredSecret> pieces, List<PlanObservation> plans) {
        Set<String> named = names(plans);
        return observation.need(
                plans,
                pieces.stream()
                        .anyMatch(piece -> piece.kind() == StoredSecret.Kind.PLAN && !named.contains(piece.name())));
    }

    private Set<String> due(List<StoredSecret> pieces, List<PlanObservation> plans, RetentionPolicy need) {
        Set<String> named = names(plans);
        Instant now = clock.instant();
        Set<String> uids = new HashSet<>();
        plans.stream().filter(plan -> need.of(plan).isEmpty()).forEach(plan -> uids.add(plan.uid()));
        pieces.stream().filter(piece -> need.of(piece, named, now).isEmpty()).forEach(piece -> uids.add(piece.uid()));
        return unneeded.due(uids, now);
    }

    /** The Secrets that any plan names. */
    private static Set<String> names(List<PlanObservation> plans) {
        return plans.stream().flatMap(plan -> plan.pieces().stream()).collect(Collectors.toSet());
    }

    /** One that cannot be deleted keeps no other. */
    private static void tried(String what, Runnable deletion) {
        try {
            deletion.run();
        } catch (Unavailable | Stalled e) {
            LOG.warn("role=retention kept={} why={}", what, e.getMessage());
        }
    }

    private void delete(
            PlanObservation seen,
            List<StoredSecret> pieces,
            BiPredicate<RetentionPolicy, PlanObservation> stillAllowed) {
        Optional<PlanObservation> now = observation.again(seen);
        if (now.isEmpty() || !stillAllowed.test(observation.needOf(now.get()), now.get())) {
            return;
        }
        PlanObservation plan = now.get();
        if (delete(PLANS + "/" + plan.name(), plan.uid(), plan.version())) {
            LOG.info(
                    "role=retention deleted=plan name={} change={} round={}", plan.name(), plan.change(), plan.round());
            Set<String> own = Set.copyOf(plan.ownPieces());
            List.copyOf(pieces).stream()
                    .filter(piece -> own.contains(piece.name()))
                    .forEach(piece -> delete(piece, pieces));
        }
    }

    private void delete(StoredSecret piece, List<StoredSecret> pieces) {
        if (delete(StorageObservation.SECRETS + "/" + piece.name(), piece.uid(), piece.version())) {
            LOG.info(
                    "role=retention deleted={} secret={} bytes={}", piece.kind().word(), piece.name(), piece.bytes());
            pieces.remove(piece);
        }
    }

    /** False when it is gone, or another one than was read. */
    private boolean delete(String path, String uid, String version) {
        try {
            client.raw(
                    path,
                    "DELETE",
                    new DeleteOptionsBuilder()
                            .withNewPreconditions(version, uid)
                            .build());
            deleted++;
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND || KubeFailure.isConflict(e)) {
                return false;
            }
            throw KubeFailure.of("delete " + path, e);
        }
    }
}

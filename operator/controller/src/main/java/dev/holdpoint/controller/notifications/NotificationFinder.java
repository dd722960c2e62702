package dev.holdpoint.controller.notifications;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.ports.CreationOrder;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.NotificationText;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the pending notifications in the informers' caches. It reads a change only if that may need a person and was updated. */
final class NotificationFinder {
    private static final Logger LOG = LoggerFactory.getLogger(NotificationFinder.class);

    private final Changes changes;
    private final Lister lister;
    private final Function<ChangeRepository, Repository> repositories;
    private final Clock clock;
    private final Map<String, Examined> byUid = new HashMap<>();

    private record Examined(String resourceVersion, List<PendingNotification> pending) {}

    /** @param planning the stacks that have a change whose plan is being made */
    record Found(List<PendingNotification> pending, Set<String> planning) {}

    NotificationFinder(
            Changes changes, Lister lister, Function<ChangeRepository, Repository> repositories, Clock clock) {
        this.changes = changes;
        this.lister = lister;
        this.repositories = repositories;
        this.clock = clock;
    }

    Found find() {
        Instant now = clock.instant();
        Set<String> planning = new HashSet<>();
        Set<String> candidates = new HashSet<>();
        List<PendingNotification> pending = new ArrayList<>();
        changes.eachOutline(outline -> {
            if (ChangeNotifications.isBeingPlanned(outline)) {
                planning.add(ChangeGroup.stack(outline));
            }
            if (ChangeNotifications.mayNeedPerson(outline, now)) {
                candidates.add(outline.getMetadata().getUid());
                pending.addAll(examine(outline, now));
            }
        });
        byUid.keySet().retainAll(candidates);
        pending.addAll(ofStacks());
        pending.addAll(WaitNotifications.pending(lister));
        return new Found(pending, planning);
    }

    /** A policy is reported once, with the oldest stack that uses it. */
    private List<PendingNotification> ofStacks() {
        Map<String, ChangePolicy> unreported = new HashMap<>();
        lister.list(ChangePolicy.class)
                .forEach(policy -> unreported.put(policy.getMetadata().getName(), policy));
        List<InfrastructureStack> stacks = new ArrayList<>(lister.list(InfrastructureStack.class));
        stacks.sort(CreationOrder.OLDEST_FIRST);
        List<PendingNotification> pending = new ArrayList<>();
        for (InfrastructureStack stack : stacks) {
            pending.addAll(new StackNotifications(stack)
                    .pending(stack.getSpec().policies.stream()
                            .map(unreported::remove)
                            .filter(Objects::nonNull)
                            .toList()));
        }
        return pending;
    }

    private List<PendingNotification> examine(InfrastructureChange outline, Instant now) {
        String uid = outline.getMetadata().getUid();
        String version = outline.getMetadata().getResourceVersion();
        Examined known = byUid.get(uid);
        if (known == null || !known.resourceVersion().equals(version)) {
            known = new Examined(
                    version,
                    changes.find(
                                    outline.getMetadata().getNamespace(),
                                    outline.getMetadata().getName())
                            .filter(change -> uid.equals(change.getMetadata().getUid()))
                            .map(change -> ChangeNotifications.of(change, now, this::title))
                            .orElse(List.of()));
            byUid.put(uid, known);
        }
        return known.pending();
    }

    /** Empty unless the review shows the title unmasked. Reads only commits that the operator has already fetched. */
    private Optional<String> title(InfrastructureChange change) {
        PlanStatus plan = change.getStatus().plan;
        if (plan == null || plan.head == null) {
            return Optional.empty();
        }
        String title = change.getSpec().title;
        try {
            return lister.find(InfrastructureStack.class, ChangeGroup.stack(change))
                    .flatMap(stack -> lister.find(ChangeRepository.class, stack.getSpec().repository))
                    .map(repositories)
                    .filter(git -> git.contains(plan.head, plan.head))
                    .flatMap(git -> git.file(plan.head, ChangeIds.of(change).folder() + "REVIEW.md"))
                    .filter(review -> NotificationText.showsUnmasked(new String(review, StandardCharsets.UTF_8), title))
                    .map(review -> title);
        } catch (Unavailable | Stalled e) {
            LOG.warn("stack={} a notification has no title: {}", ChangeGroup.stack(change), e.getMessage());
            return Optional.empty();
        }
    }
}

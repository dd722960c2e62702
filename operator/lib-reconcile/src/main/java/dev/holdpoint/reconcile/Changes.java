package dev.holdpoint.reconcile;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Pages;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeObservation;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads changes from the API server. In a cached {@link ReadScope}, they come from {@link ChangeCopies}. */
public final class Changes {
    private static final int MAX_CACHED = 1000;
    private static final ThreadLocal<Map<List<String>, List<InfrastructureChange>>> LISTED = new ThreadLocal<>();

    private final KubernetesClient client;

    /** Where a change was; an object never moves, and another one of its name has another UID. */
    private final Cache<String, ResourceID> places = Caches.ofSize(MAX_CACHED).build();

    private volatile Optional<Supplier<Stream<InfrastructureChange>>> index = Optional.empty();

    private final Map<String, InfrastructureChange> unstored = new ConcurrentHashMap<>();

    private final Optional<ChangeCopies> copies;

    public Changes(KubernetesClient client) {
        this(client, Optional.empty());
    }

    Changes(KubernetesClient client, Optional<ChangeCopies> copies) {
        this.client = client;
        this.copies = copies;
    }

    /** A reader for a second informer of the same role. */
    public Changes sharingCopies() {
        return new Changes(client, copies);
    }

    /** Replaces the status of exactly this resource version. */
    public void updateStatus(InfrastructureChange change) {
        ReadScope.requireFresh();
        place(client.resource(change).updateStatus());
    }

    boolean keepsCopies() {
        return copies.isPresent();
    }

    /** The whole change of an outline. In a cached scope it may be as old as the outline. */
    Optional<InfrastructureChange> whole(InfrastructureChange outline) {
        return copy(outline)
                .or(() -> read(
                        outline.getMetadata().getNamespace(),
                        outline.getMetadata().getName()));
    }

    private Optional<InfrastructureChange> copy(InfrastructureChange outline) {
        return copies.filter(any -> ReadScope.isCached()).flatMap(it -> it.of(outline));
    }

    /**
     * Makes {@link #byUid} and {@link #absent} know a change that exists only in this process, so that its runs get their providers and
     * are not removed as orphans. No reconciler sees it.
     */
    public void addUnstored(InfrastructureChange change) {
        unstored.put(change.getMetadata().getUid(), change);
    }

    public void removeUnstored(String uid) {
        unstored.remove(uid);
    }

    /** Every change with at least its stack, phase and next actor. Sends no request once there is an informer. */
    public void eachOutline(Consumer<InfrastructureChange> look) {
        index.ifPresentOrElse(outlines -> outlines.get().forEach(look), () -> each(look));
    }

    /** From now on, an informer's {@link PrunedItemStore outlines} say which changes to read. Listing thousands takes a minute. */
    void useIndex(Supplier<Stream<InfrastructureChange>> outlines) {
        index = Optional.of(outlines);
    }

    /** Each change of a stack that has not ended, as it is now. A change that was created just now may be missing. */
    public void eachOpen(String stack, Consumer<InfrastructureChange> look) {
        Predicate<InfrastructureChange> open = change -> change.getSpec().stacks.contains(stack)
                && !ChangeObservation.of(change).hasEnded();
        index.ifPresentOrElse(
                outlines -> outlines.get()
                        .filter(open)
                        .flatMap(it -> whole(it).stream())
                        .filter(open)
                        .forEach(look),
                () -> each(change -> {
                    if (open.test(change)) {
                        look.accept(change);
                    }
                }));
    }

    /** Those of the UIDs that belong to no change. The API server confirms each absence. */
    public Set<String> absent(Set<String> uids) {
        Set<String> absent = new TreeSet<>(uids);
        absent.removeAll(unstored.keySet());
        if (!absent.isEmpty()) {
            outlines().forEach(change -> absent.remove(change.getMetadata().getUid()));
        }
        if (!absent.isEmpty()) {
            absent.removeAll(uids());
        }
        return absent;
    }

    private Stream<InfrastructureChange> outlines() {
        return index.map(Supplier::get).orElseGet(Stream::empty);
    }

    /** Empty when there is none of this name. */
    public Optional<InfrastructureChange> find(String namespace, String name) {
        return cachedOutlines(namespace)
                .filter(it -> name.equals(it.getMetadata().getName()))
                .findAny()
                .flatMap(this::copy)
                .or(() -> read(namespace, name));
    }

    /** Empty outside a cached scope. */
    private Stream<InfrastructureChange> cachedOutlines(String namespace) {
        return ReadScope.isCached()
                ? outlines().filter(it -> namespace.equals(it.getMetadata().getNamespace()))
                : Stream.empty();
    }

    private Optional<InfrastructureChange> read(String namespace, String name) {
        Optional<InfrastructureChange> found = Optional.ofNullable(client.resources(InfrastructureChange.class)
                .inNamespace(namespace)
                .withName(name)
                .get());
        found.ifPresent(this::place);
        return found;
    }

    /** One after the other: nobody knows how many there are, nor how large agents made them. */
    public void each(Consumer<InfrastructureChange> look) {
        Pages.each(
                (ListOptions page) -> client.resources(InfrastructureChange.class)
                        .inAnyNamespace()
                        .list(page),
                look);
    }

    /** The changes in a change's namespace that have the same value of a label. */
    public List<InfrastructureChange> withSameLabel(InfrastructureChange change, String label) {
        String value = change.getMetadata().getLabels().get(label);
        return value == null ? List.of(change) : labelled(change.getMetadata().getNamespace(), label, value);
    }

    public List<InfrastructureChange> labelled(String namespace, String label, String value) {
        List<Optional<InfrastructureChange>> cached = cachedOutlines(namespace)
                .filter(it -> value.equals(it.getMetadata().getLabels().get(label)))
                .sorted(Comparator.comparing(it -> it.getMetadata().getName()))
                .map(this::copy)
                .toList();
        if (!cached.isEmpty() && cached.stream().allMatch(Optional::isPresent)) {
            return cached.stream().map(Optional::orElseThrow).toList();
        }
        List<InfrastructureChange> listed = Objects.requireNonNullElseGet(
                        LISTED.get(), HashMap<List<String>, List<InfrastructureChange>>::new)
                .computeIfAbsent(
                        List.of(namespace, label, value),
                        any -> client.resources(InfrastructureChange.class)
                                .inNamespace(namespace)
                                .withLabel(label, value)
                                .list()
                                .getItems());
        listed.forEach(this::place);
        return listed;
    }

    /** Runs steps that create no change, and lists the changes of each pull request only once for them. */
    public static <T> T listingOnce(Supplier<T> steps) {
        LISTED.set(new HashMap<>());
        try {
            return steps.get();
        } finally {
            LISTED.remove();
        }
    }

    /** The UIDs of all that exist. */
    public Set<String> uids() {
        Set<String> all = new HashSet<>();
        each(change -> all.add(change.getMetadata().getUid()));
        return all;
    }

    /** Of all that exist, namespace/name. A change that was created just now may be missing. */
    public Set<String> names() {
        Set<String> all = new HashSet<>();
        Consumer<InfrastructureChange> add =
                change -> all.add(ChangeIds.of(change).toString());
        index.ifPresentOrElse(outlines -> outlines.get().forEach(add), () -> each(add));
        return all;
    }

    /** A list of all waits until the API server's cache is as new as its storage; one object does not. */
    public Optional<InfrastructureChange> byUid(String uid) {
        Optional<InfrastructureChange> known = Optional.ofNullable(places.getIfPresent(uid))
                .or(() -> outlines()
                        .filter(it -> uid.equals(it.getMetadata().getUid()))
                        .findAny()
                        .map(ResourceID::fromResource))
                .flatMap(place -> find(place.getNamespace().orElseThrow(), place.getName()))
                .filter(change -> uid.equals(change.getMetadata().getUid()));
        return known.or(() -> Optional.ofNullable(unstored.get(uid))).or(() -> search(uid));
    }

    private Optional<InfrastructureChange> search(String uid) {
        List<InfrastructureChange> found = new ArrayList<>();
        each(change -> {
            if (change.getMetadata().getUid().equals(uid)) {
                found.add(change);
            }
        });
        found.forEach(this::place);
        return found.stream().findFirst();
    }

    private void place(InfrastructureChange change) {
        places.put(change.getMetadata().getUid(), ResourceID.fromResource(change));
        keep(change);
    }

    void keep(InfrastructureChange change) {
        copies.ifPresent(it -> it.keep(change));
    }
}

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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads changes from the API server.  */
public final class Changes implements ChangeLookup {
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

        place(client.resource(change).updateStatus());
    }

    /** Empty in a process without informers. */
    Optional<CachedChanges> fromCopies() {
        return copies.map(it -> new CachedChanges(this, it));
    }

    @Override
    public ChangeLookup cached() {
        return fromCopies().<ChangeLookup>map(it -> it).orElse(this);
    }

    /** The whole change of an outline. */
    Optional<InfrastructureChange> whole(InfrastructureChange outline) {
        return find(outline.getMetadata().getNamespace(), outline.getMetadata().getName());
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

    @Override
    public void eachOutline(Consumer<InfrastructureChange> look) {
        index.ifPresentOrElse(outlines -> outlines.get().forEach(look), () -> each(look));
    }

    /** From now on, an informer's {@link PrunedItemStore outlines} say which changes to read. Listing thousands takes a minute. */
    void useIndex(Supplier<Stream<InfrastructureChange>> outlines) {
        index = Optional.of(outlines);
    }

    @Override
    public void eachOpen(String stack, Consumer<InfrastructureChange> look) {
        eachOpen(stack, this::whole, look);
    }

    void eachOpen(
            String stack,
            Function<InfrastructureChange, Optional<InfrastructureChange>> whole,
            Consumer<InfrastructureChange> look) {
        Predicate<InfrastructureChange> open = change -> change.getSpec().stacks.contains(stack)
                && !ChangeObservation.of(change).hasEnded();
        index.ifPresentOrElse(
                outlines -> outlines.get()
                        .filter(open)
                        .flatMap(it -> whole.apply(it).stream())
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

    Stream<InfrastructureChange> outlines() {
        return index.map(Supplier::get).orElseGet(Stream::empty);
    }

    @Override
    public Optional<InfrastructureChange> find(String namespace, String name) {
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

    @Override
    public List<InfrastructureChange> labelled(String namespace, String label, String value) {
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

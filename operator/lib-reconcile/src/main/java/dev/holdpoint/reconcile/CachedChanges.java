package dev.holdpoint.reconcile;

import dev.holdpoint.api.InfrastructureChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Answers from a role's {@link ChangeCopies} if they are as new as the informer's outlines, and from the API server otherwise. */
record CachedChanges(Changes fresh, ChangeCopies copies) implements ChangeLookup {

    /** The whole change of an outline. */
    Optional<InfrastructureChange> whole(InfrastructureChange outline) {
        return copies.of(outline).or(() -> fresh.whole(outline));
    }

    @Override
    public Optional<InfrastructureChange> find(String namespace, String name) {
        return outlines(namespace)
                .filter(it -> name.equals(it.getMetadata().getName()))
                .findAny()
                .flatMap(copies::of)
                .or(() -> fresh.find(namespace, name));
    }

    @Override
    public List<InfrastructureChange> labelled(String namespace, String label, String value) {
        List<Optional<InfrastructureChange>> cached = outlines(namespace)
                .filter(it -> value.equals(it.getMetadata().getLabels().get(label)))
                .sorted(Comparator.comparing(it -> it.getMetadata().getName()))
                .map(copies::of)
                .toList();
        return !cached.isEmpty() && cached.stream().allMatch(Optional::isPresent)
                ? cached.stream().map(Optional::orElseThrow).toList()
                : fresh.labelled(namespace, label, value);
    }

    private Stream<InfrastructureChange> outlines(String namespace) {
        return fresh.outlines().filter(it -> namespace.equals(it.getMetadata().getNamespace()));
    }

    @Override
    public void eachOutline(Consumer<InfrastructureChange> look) {
        fresh.eachOutline(look);
    }

    @Override
    public void eachOpen(String stack, Consumer<InfrastructureChange> look) {
        fresh.eachOpen(stack, this::whole, look);
    }

    @Override
    public ChangeLookup cached() {
        return this;
    }
}

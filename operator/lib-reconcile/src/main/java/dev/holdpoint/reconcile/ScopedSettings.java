package dev.holdpoint.reconcile;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.SettingsSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The settings of the current {@link ReadScope}: from informers, or each object from the API server once. */
record ScopedSettings(SettingsSource real, KubernetesClient client, Lister informers) implements SettingsSource {
    /** A list of so many stacks costs about as much as a few single reads. */
    private static final int MOST_LISTED = 100;

    private <T> T read(String kind, String name, BiFunction<SettingsSource, String, T> read) {
        return ReadScope.once(List.of(kind, name), () -> read.apply(source(kind, name), name));
    }

    /** A scope that asks for a second object of a kind concerns several stacks, and lists the rest. */
    private SettingsSource source(String kind, String name) {
        if (ReadScope.isCached()) {
            return new ListedSettings(informers);
        }
        return name.equals(ReadScope.once(List.of(kind), () -> name))
                        || informers.list(InfrastructureStack.class).size() > MOST_LISTED
                ? real
                : new ListedSettings(ReadScope.once(List.of(), () -> new ListedOnce(client)));
    }

    @Override
    public Optional<InfrastructureStack> stack(String name) {
        return read("stack", name, SettingsSource::stack);
    }

    @Override
    public Optional<ChangeRepository> repository(String name) {
        return read("repository", name, SettingsSource::repository);
    }

    @Override
    public Optional<ChangePolicy> policy(String name) {
        return read("policy", name, SettingsSource::policy);
    }

    @Override
    public List<DeletionGuard> guards(String stack) {
        return read("guards", stack, SettingsSource::guards);
    }

    @Override
    public List<ApproverRoster> rosters() {
        return read("rosters", "", (source, all) -> source.rosters());
    }
}

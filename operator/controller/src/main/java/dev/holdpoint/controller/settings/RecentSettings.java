package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.SettingsSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A short-lived cache of the settings for the controller, which decides nothing that an apply depends on. Every step of
 * a change reads all settings. When the poller sees an edit,
 * the cache is cleared before any change is reconciled for it. The attestor and the apply pod never use it; they read
 * from the source.
 */
public final class RecentSettings implements SettingsSource {
    private static final Duration AT_MOST = Duration.ofSeconds(10);

    private final LongSupplier clock;
    private final Recent<InfrastructureStack> stacks;
    private final Recent<ChangeRepository> repositories;
    private final Recent<ChangePolicy> policies;
    private final Recent<DeletionGuard> guards;
    private final Recent<ApproverRoster> rosters;

    /** @param clock as {@link System#nanoTime} */
    public RecentSettings(SettingsSource source, LongSupplier clock) {
        this.clock = clock;
        this.stacks = new Recent<>(name -> source.stack(name).stream().toList());
        this.repositories =
                new Recent<>(name -> source.repository(name).stream().toList());
        this.policies = new Recent<>(name -> source.policy(name).stream().toList());
        this.guards = new Recent<>(source::guards);
        this.rosters = new Recent<>(all -> source.rosters());
    }

    @Override
    public Optional<InfrastructureStack> stack(String name) {
        return stacks.of(name).stream().findFirst();
    }

    @Override
    public Optional<ChangeRepository> repository(String name) {
        return repositories.of(name).stream().findFirst();
    }

    @Override
    public Optional<ChangePolicy> policy(String name) {
        return policies.of(name).stream().findFirst();
    }

    @Override
    public List<DeletionGuard> guards(String stack) {
        return guards.of(stack);
    }

    @Override
    public List<ApproverRoster> rosters() {
        return rosters.of("");
    }

    /** Some settings are other ones now. */
    public void moved() {
        stacks.forget();
        repositories.forget();
        policies.forget();
        guards.forget();
        rosters.forget();
    }

    /** One kind of them, by name. What was being read when they were forgotten is not kept. */
    private final class Recent<T> {
        private final Function<String, List<T>> source;
        private final Map<String, Read<T>> all = new HashMap<>();
        private int forgotten;

        Recent(Function<String, List<T>> source) {
            this.source = source;
        }

        List<T> of(String name) {
            long now = clock.getAsLong();
            int before;
            synchronized (this) {
                all.values().removeIf(read -> now - read.at() >= AT_MOST.toNanos());
                if (all.containsKey(name)) {
                    return all.get(name).objects();
                }
                before = forgotten;
            }
            List<T> objects = source.apply(name);
            keep(name, new Read<>(objects, now), before);
            return objects;
        }

        private synchronized void keep(String name, Read<T> read, int before) {
            if (forgotten == before) {
                all.put(name, read);
            }
        }

        synchronized void forget() {
            forgotten++;
            all.clear();
        }
    }

    /** @param at when the reading began */
    private record Read<T>(List<T> objects, long at) {}
}

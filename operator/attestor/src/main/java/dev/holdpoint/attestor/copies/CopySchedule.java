package dev.holdpoint.attestor.copies;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.reconcile.ListedSettings;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The periodic task that copies each new state, renews the copies of idle stacks, and runs the drills. It finds work in the
 * informers' caches, and does it in the background, one stack of a repository at a time.
 */
public final class CopySchedule implements Runnable {
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** An apply stores many states. Until it ends, one is copied at most this often. */
    private static final Duration DURING_APPLY = Duration.ofMinutes(5);

    private final Lister lister;
    private final SettingsVerifier settingsVerifier;
    private final Function<ChangeRepository, LedgerReader> ledgers;
    private final Clock clock;
    private final Clock steady;
    private final StateCopier copier;
    private final Executor background;

    private final Map<String, Progress> progress = new ConcurrentHashMap<>();
    private final Set<String> busyRepositories = ConcurrentHashMap.newKeySet();
    private List<CopyHealth> exported = List.of();

    /** The work done for a stack. Only the thread of its repository writes it. */
    private static final class Progress {
        volatile String copied = "";
        volatile Instant renewal = Instant.MIN;
        volatile Instant notBefore = Instant.MIN;
        volatile Instant lastCopy = Instant.MIN;

        /** When the last drill ran or would have run; empty before the first look. */
        volatile Optional<Instant> lastDrill = Optional.empty();
    }

    private record Work(InfrastructureStack stack, StackState state, ChangeRepository repository, Progress progress) {
        String name() {
            return stack.getMetadata().getName();
        }

        Optional<StateVersion> current() {
            return Optional.ofNullable(state.getStatus()).map(status -> status.current);
        }

        /** Differs when the state or the repository's settings do. */
        String subject() {
            return repository.getMetadata().getName() + " " + repository.getSpec().version + " "
                    + current().map(version -> version.digest).orElse("");
        }
    }

    /** @param background must not run one repository's task behind another's, because a store may hang */
    public CopySchedule(
            Lister lister,
            SettingsVerifier settingsVerifier,
            Function<ChangeRepository, LedgerReader> ledgers,
            Clock clock,
            Clock steady,
            StateCopier copier,
            Executor background) {
        this.lister = lister;
        this.settingsVerifier = settingsVerifier;
        this.ledgers = ledgers;
        this.clock = clock;
        this.steady = steady;
        this.copier = copier;
        this.background = background;
    }

    @Override
    public void run() {
        Map<String, ChangeRepository> repositories = new HashMap<>();
        lister.list(ChangeRepository.class).stream()
                .filter(it -> it.getSpec().stateCopies != null)
                .forEach(it -> repositories.put(it.getMetadata().getName(), it));
        Map<String, List<Work>> due = new HashMap<>();
        List<CopyHealth> health = new ArrayList<>();
        for (InfrastructureStack stack : lister.list(InfrastructureStack.class)) {
            String name = stack.getMetadata().getName();
            ChangeRepository repository = repositories.get(stack.getSpec().repository);
            if (repository == null) {
                progress.remove(name);
                CopyHealth.of(stack)
                        .ifPresent(stale -> copier.conditions().remove(name, CopyHealth.COPIED, CopyHealth.DRILL));
                continue;
            }
            CopyHealth.of(stack).ifPresent(health::add);
            lister.find(StackState.class, name)
                    .map(state ->
                            new Work(stack, state, repository, progress.computeIfAbsent(name, any -> new Progress())))
                    .filter(this::isDue)
                    .ifPresent(work -> due.computeIfAbsent(stack.getSpec().repository, any -> new ArrayList<>())
                            .add(work));
        }
        if (!health.equals(exported)) {
            exported = health;
            Telemetry.get().stateCopies(health);
        }
        due.forEach(this::start);
    }

    private boolean isDue(Work work) {
        Progress done = work.progress();
        Instant now = clock.instant();
        if (steady.instant().isBefore(done.notBefore)) {
            return false;
        }
        if (work.state().getStatus() != null && work.state().getStatus().lock != null) {
            Instant longAgo = now.minus(DURING_APPLY);
            return !work.subject().equals(done.copied)
                    && done.lastCopy.isBefore(longAgo)
                    && Instant.parse(work.state().getStatus().lock.since).isBefore(longAgo);
        }
        // The hold reports its failures in the same condition, and its change may be gone when the store is back.
        return !work.subject().equals(done.copied)
                || !now.isBefore(done.renewal)
                || isDrillDue(work)
                || CopyHealth.of(work.stack()).map(CopyHealth::uncopied).orElse(false);
    }

    /** After a restart, the schedule continues from the stack's condition, so a failure stays visible. */
    private boolean isDrillDue(Work work) {
        CopyTerms terms = CopyTerms.of(work.repository());
        Instant now = clock.instant();
        Progress done = work.progress();
        if (done.lastDrill.isEmpty()) {
            done.lastDrill = Optional.of(CopyHealth.condition(work.stack(), CopyHealth.DRILL)
                    .filter(it ->
                            it.getStatus().equals("True") || it.getReason().equals(CopyHealth.REPLACED))
                    .map(Condition::getLastTransitionTime)
                    .map(since -> terms.nextDrill(Instant.parse(since), now).minus(terms.drillInterval()))
                    .orElse(Instant.MIN));
        }
        return work.current().isPresent()
                && !now.isBefore(done.lastDrill.orElseThrow().plus(terms.drillInterval()));
    }

    private void start(String repository, List<Work> all) {
        if (!busyRepositories.add(repository)) {
            return;
        }
        Housekeeping tasks = new Housekeeping(all.stream()
                .map(work -> new Housekeeping.Task("copies of " + work.name(), () -> perform(work)))
                .toList());
        background.execute(() -> {
            try {
                tasks.run();
            } finally {
                busyRepositories.remove(repository);
            }
        });
    }

    private void perform(Work work) {
        Progress done = work.progress();
        boolean drill = isDrillDue(work);
        boolean finished = false;
        try {
            Optional<Condition> before = CopyHealth.condition(work.stack(), CopyHealth.DRILL);
            ChangeRepository repository;
            try {
                repository = inForce(work);
                done.renewal = copier.ensure(repository, work.name(), work.current());
            } catch (Unavailable | Stalled e) {
                if (drill
                        && before.filter(it -> it.getStatus().equals("False")).isEmpty()
                        && !foundLoss(work, before)) {
                    copier.notDrilled(work.name(), e);
                }
                throw e;
            }
            done.copied = work.subject();
            done.lastCopy = clock.instant();
            if (drill) {
                // A drill of the replacement would pass, and hide the loss at once.
                if (!foundLoss(work, before)) {
                    copier.drill(repository, work.name(), work.current().orElseThrow());
                }
                done.lastDrill = Optional.of(clock.instant());
            }
            finished = true;
        } finally {
            done.notBefore = finished ? Instant.MIN : steady.instant().plus(RETRY);
        }
    }

    private boolean foundLoss(Work work, Optional<Condition> before) {
        Optional<Condition> now = copier.conditions().read(work.name(), CopyHealth.DRILL);
        return !now.equals(before)
                && now.filter(it -> it.getStatus().equals("False")).isPresent();
    }

    /** Unsigned settings must not redirect a copy, and a cluster whose ledger was taken over must write none. */
    private ChangeRepository inForce(Work work) {
        try {
            History history = ledgers.apply(work.repository()).read(LedgerHeads.of(work.state()));
            return switch (settingsVerifier.over(new ListedSettings(lister)).settings(work.name(), history::settings)) {
                case SettingsVerifier.Finding.InForce<SettingsInForce>(var settings)
                when settings.repository().getSpec().stateCopies != null -> settings.repository();
                case SettingsVerifier.Finding.InForce<SettingsInForce> edited ->
                    throw new Unavailable("the settings have just changed");
                case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) -> throw new Stalled(why);
            };
        } catch (Unavailable | Stalled e) {
            copier.notCopied(work.name(), e);
            throw e;
        }
    }
}

package dev.holdpoint.attestor.copies;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyManifest;
import dev.holdpoint.ports.copies.DamagedCopy;
import dev.holdpoint.ports.copies.StateIdentity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one state or drills its copy, and reports the result on the stack. Only the store is asked whether a copy exists,
 * so a restart loses nothing. Every repository passed in must be in force.
 */
public final class StateCopier {
    private static final Logger LOG = LoggerFactory.getLogger(StateCopier.class);

    private final Optional<CopyDependencies> dependencies;
    private final StackConditions conditions;
    private final Clock clock;

    /** Only one state is in memory at a time. */
    private final Object transfer = new Object();

    /** @param dependencies empty in a process without a store adapter, where a repository with copies applies nothing */
    public StateCopier(Optional<CopyDependencies> dependencies, KubernetesClient client, Clock clock) {
        this.dependencies = dependencies;
        this.conditions = new StackConditions(client, clock);
        this.clock = clock;
    }

    StackConditions conditions() {
        return conditions;
    }

    /**
     * Returns once the store has answered and has a locked copy of this version.
     *
     * @param current empty if the stack has no state yet
     * @return when the copy must be renewed
     * @throws Unavailable during an outage
     * @throws Stalled if an administrator must act
     */
    public Instant ensure(ChangeRepository repository, String stack, Optional<StateVersion> current) {
        try {
            parts().keys().requireEncryption();
            CopyArchive archive = parts().archive(repository);
            archive.store().check();
            if (current.isEmpty()) {
                conditions.set(
                        stack,
                        CopyHealth.COPIED,
                        "True",
                        "NoState",
                        "The stack has no state yet. Copies will go to "
                                + archive.store().location() + ".");
                return Instant.MAX;
            }
            return ensure(new Subject(archive, CopyTerms.of(repository), stack, current.get()));
        } catch (Unavailable | Stalled e) {
            notCopied(stack, e);
            throw e;
        }
    }

    void notCopied(String stack, RuntimeException why) {
        conditions.set(
                stack,
                CopyHealth.COPIED,
                "False",
                why instanceof Unavailable ? "Unavailable" : "Stalled",
                "The state cannot be copied, so applies wait: " + why.getMessage());
    }

    private record Subject(CopyArchive archive, CopyTerms terms, String stack, StateVersion version) {
        StateIdentity state() {
            return StateIdentity.of(stack, version);
        }

        Optional<CopyManifest> newest() {
            return archive.copiesOf(state()).findFirst();
        }

        String copiedText() {
            return "Serial " + version.serial + " is copied to "
                    + archive.store().location() + stack + "/";
        }
    }

    private Instant ensure(Subject subject) {
        Optional<Instant> locked = subject.newest().flatMap(subject.archive()::lockedUntil);
        if (isFresh(subject, locked)) {
            return copied(subject, locked.orElseThrow());
        }
        synchronized (transfer) {
            // The hold and the periodic task may both have found no copy.
            Optional<CopyManifest> newest = subject.newest();
            locked = newest.flatMap(subject.archive()::lockedUntil);
            if (isFresh(subject, locked)) {
                return copied(subject, locked.orElseThrow());
            }
            boolean lost = newest.isPresent()
                    ? locked.isEmpty() && newest.get().lockedUntil().isAfter(clock.instant())
                    : hasLostManifest(subject);
            return lost ? replace(subject, missing(subject)) : write(subject);
        }
    }

    private boolean isFresh(Subject subject, Optional<Instant> lockedUntil) {
        return lockedUntil
                .filter(end -> clock.instant().isBefore(subject.terms().renewal(end)))
                .isPresent();
    }

    /** The status only decides whether to report a loss. A manifest by a former attestor key is not one. */
    private boolean hasLostManifest(Subject subject) {
        return conditions
                        .read(subject.stack(), CopyHealth.COPIED)
                        .filter(it -> it.getMessage().startsWith(subject.copiedText()))
                        .isPresent()
                && new CopyArchive(subject.archive().store(), anyKey -> true)
                        .copiesOf(subject.state())
                        .findAny()
                        .isEmpty();
    }

    private static String missing(Subject subject) {
        return "the copy of serial " + subject.version().serial + " in "
                + subject.archive().store().location() + " is missing, or its manifest is damaged";
    }

    private Instant write(Subject subject) {
        CopyManifest copy = subject.archive()
                .write(
                        subject.state(),
                        parts().states().stored(subject.version()),
                        parts().keys(),
                        clock.instant(),
                        subject.terms().retention());
        LOG.info("stack={} serial={} copied={}", subject.stack(), subject.version().serial, copy.objectKey());
        return copied(subject, copy.lockedUntil());
    }

    private Instant copied(Subject subject, Instant lockedUntil) {
        conditions.set(
                subject.stack(),
                CopyHealth.COPIED,
                "True",
                "Copied",
                subject.copiedText() + " and locked until " + lockedUntil + ".");
        return subject.terms().renewal(lockedUntil);
    }

    /** Reports the failure first, so that it is visible even if the new copy cannot be written. */
    private Instant replace(Subject subject, String problem) {
        String failure = "At " + now() + ", " + problem + ". Check who can write to the bucket.";
        conditions.drillFailed(subject.stack(), "CopyDamaged", failure);
        Instant renewal = write(subject);
        conditions.set(
                subject.stack(), CopyHealth.DRILL, "False", CopyHealth.REPLACED, failure + " A new copy was written.");
        return renewal;
    }

    /**
     * Fetches and decrypts the newest copy of the current state, and checks its digest, lineage and serial. Replaces a bad
     * copy.
     *
     * @throws Unavailable during an outage
     * @throws Stalled if an administrator must act
     */
    void drill(ChangeRepository repository, String stack, StateVersion current) {
        synchronized (transfer) {
            Subject subject;
            Optional<String> problem;
            try {
                subject = new Subject(parts().archive(repository), CopyTerms.of(repository), stack, current);
                problem = problem(subject);
            } catch (Unavailable | Stalled e) {
                notDrilled(stack, e);
                throw e;
            }
            if (problem.isPresent()) {
                replace(subject, problem.get());
                return;
            }
        }
        conditions.set(
                stack,
                CopyHealth.DRILL,
                "True",
                "Passed",
                "At " + now() + ", the copy of serial " + current.serial
                        + " was fetched and decrypted. Its digest, lineage and serial are correct.");
    }

    void notDrilled(String stack, RuntimeException why) {
        conditions.set(stack, CopyHealth.DRILL, "Unknown", "NotRun", "The drill could not run: " + why.getMessage());
    }

    private Optional<String> problem(Subject subject) {
        Optional<CopyManifest> copy = subject.newest();
        if (copy.isEmpty()) {
            return Optional.of(missing(subject));
        }
        try {
            subject.archive().fetch(copy.get(), parts().keys().cipher());
        } catch (DamagedCopy e) {
            return Optional.of(e.getMessage());
        }
        return copy.filter(subject.archive()::isHidden)
                .map(it -> "the copy " + subject.archive().store().location() + it.objectKey()
                        + " had been deleted or overwritten; object lock kept the original version");
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private CopyDependencies parts() {
        return dependencies.orElseThrow(
                () -> new Stalled("this attestor was started without a store for state copies"));
    }
}

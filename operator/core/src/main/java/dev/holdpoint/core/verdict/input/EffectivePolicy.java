package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.verdict.catalog.Catalog;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of the settings in force that the verdict needs.
 *
 * @param production whether the stack is production; true by default
 * @param guards by name
 * @param massDestroy the thresholds for mass destruction
 * @param permits what code may run
 * @param catalog with the additions of all policies
 * @param gate addresses of the resources that Holdpoint itself depends on, written as in a {@link Guard}
 * @param closed why nothing may be applied now; also empty if another component delays the apply until the window opens
 * @param disposable the last day on which the stack counts as disposable; empty if it never did, or no longer does
 * @param recovery empty unless the stack lets Holdpoint check recovery points
 * @param maintenance whether every policy has that option
 * @param edition the lowest of the policies
 * @param outputConsumers the stacks that may read this stack's outputs
 * @param driftIgnored addresses whose differences are not drift, written as in a {@link Guard}
 */
public record EffectivePolicy(
        boolean production,
        List<Guard> guards,
        MassDestroy massDestroy,
        Permits permits,
        Catalog catalog,
        List<String> gate,
        Optional<String> closed,
        Optional<LocalDate> disposable,
        Optional<RecoveryTerms> recovery,
        PlanIdentity planIdentity,
        boolean maintenance,
        Edition edition,
        List<String> outputConsumers,
        List<String> driftIgnored) {
    public EffectivePolicy {
        guards = List.copyOf(guards);
        gate = List.copyOf(gate);
        outputConsumers = List.copyOf(outputConsumers);
        driftIgnored = List.copyOf(driftIgnored);
    }

    /** At any time, and with a gate that lives elsewhere. */
    public EffectivePolicy(
            boolean production, List<Guard> guards, MassDestroy massDestroy, Permits permits, Catalog catalog) {
        this(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                PlanIdentity.UNKNOWN,
                false,
                Edition.FIRST,
                List.of(),
                List.of());
    }

    /** With the stack's opt-in to recovery points. */
    public EffectivePolicy recovering(Optional<RecoveryTerms> terms) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                terms,
                planIdentity,
                maintenance,
                edition,
                outputConsumers,
                driftIgnored);
    }

    public EffectivePolicy withMaintenance(boolean allowed) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                recovery,
                planIdentity,
                allowed,
                edition,
                outputConsumers,
                driftIgnored);
    }

    public EffectivePolicy withEdition(Edition lowest) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                recovery,
                planIdentity,
                maintenance,
                lowest,
                outputConsumers,
                driftIgnored);
    }

    public EffectivePolicy readBy(List<String> consumers) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                recovery,
                planIdentity,
                maintenance,
                edition,
                consumers,
                driftIgnored);
    }

    public EffectivePolicy ignoringDrift(List<String> addresses) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                recovery,
                planIdentity,
                maintenance,
                edition,
                outputConsumers,
                addresses);
    }

    /** With the identity of the stack's plan runs. */
    public EffectivePolicy plannedAs(PlanIdentity identity) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                recovery,
                identity,
                maintenance,
                edition,
                outputConsumers,
                driftIgnored);
    }

    /** With what the gate lives on. */
    public EffectivePolicy living(List<String> on) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                on,
                closed,
                disposable,
                recovery,
                planIdentity,
                maintenance,
                edition,
                outputConsumers,
                driftIgnored);
    }

    /** At a moment at which nothing may be applied, for this reason. */
    public EffectivePolicy closed(String why) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                Optional.of(why),
                disposable,
                recovery,
                planIdentity,
                maintenance,
                edition,
                outputConsumers,
                driftIgnored);
    }

    /** With what the platform said of the stack's end, where that counts today. */
    public EffectivePolicy disposable(Optional<LocalDate> until) {
        return new EffectivePolicy(
                production,
                guards,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                until,
                recovery,
                planIdentity,
                maintenance,
                edition,
                outputConsumers,
                driftIgnored);
    }

    /** With these guards lifted, by name: for which addresses, and how. */
    public EffectivePolicy lifting(Map<String, Map<String, List<GuardExemption>>> lifted) {
        List<Guard> now = guards.stream()
                .map(guard -> guard.lifting(lifted.getOrDefault(guard.name(), Map.of())))
                .toList();
        return new EffectivePolicy(
                production,
                now,
                massDestroy,
                permits,
                catalog,
                gate,
                closed,
                disposable,
                recovery,
                planIdentity,
                maintenance,
                edition,
                outputConsumers,
                driftIgnored);
    }

    /**
     * A plan is a mass destruction if it exceeds the count or any of the shares.
     *
     * @param count resources
     */
    public record MassDestroy(int count, List<Share> shares) {
        /** A percentage that a policy states applies from this many resources, unless the policy gives a minimum. */
        public static final int STATED_MINIMUM = 2;

        /** More than 5 resources, or at least 3 that are more than 20% of the stack. */
        public static final MassDestroy DEFAULT = new MassDestroy(5, List.of(new Share(20, 3)));

        /** Drops shares that cannot decide anything, so that equal limits are equal values. */
        public MassDestroy {
            List<Share> all = shares;
            shares = all.stream()
                    .distinct()
                    .filter(share -> share.percent() < 100 && all.stream().noneMatch(share::isLaxerThan))
                    .sorted(Comparator.comparingInt(Share::percent))
                    .toList();
        }

        /** With a percentage that a policy states. */
        public MassDestroy(int count, int percent) {
            this(count, List.of(new Share(percent, STATED_MINIMUM)));
        }

        /** The lowest percentage. */
        public int percent() {
            return shares.isEmpty() ? 100 : shares.getFirst().percent();
        }

        /** Both limits together. */
        public MassDestroy and(MassDestroy other) {
            return new MassDestroy(
                    Math.min(count, other.count),
                    Stream.concat(shares.stream(), other.shares.stream()).toList());
        }
    }

    /** More than {@code percent} of a stack's resources, if those are at least {@code minimum}. */
    public record Share(int percent, int minimum) {
        private boolean isLaxerThan(Share other) {
            return !equals(other) && percent >= other.percent && minimum >= other.minimum;
        }
    }

    /** Whether the stack lets humans be asked about code that runs; else it is refused. */
    public record Permits(boolean provisioners, boolean external) {
        /** Nothing. */
        public static final Permits NONE = new Permits(false, false);
    }
}

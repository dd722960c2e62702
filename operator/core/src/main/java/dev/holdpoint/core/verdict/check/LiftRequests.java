package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.LiftScope;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the lifts that a refused plan needs, for {@code holdpoint guard lift --for}. */
public final class LiftRequests {
    private static final int MAX_RESOURCE = 1024;

    private LiftRequests() {}

    /**
     * @param guards that cover the address; may be none
     * @param waits whether a statement that the data is not needed counts only after {@link DataWaiver#WAIT}
     */
    public record Request(String address, List<String> guards, LiftScope scope, boolean needsBackup, boolean waits) {}

    /**
     * @param verdict not redacted
     * @param mayShow whether an identifier is free of sensitive values
     */
    public static List<Request> of(CheckInput seen, Verdict verdict, Predicate<String> mayShow) {
        Set<String> refused = verdict.findings().stream()
                .filter(it -> it.severity() == Severity.REFUSE)
                .filter(it -> it.rule().equals(Guarded.RULE.name()) || it.rule().equals(StatefulDestroy.RULE.name()))
                .map(Finding::address)
                .collect(Collectors.toSet());
        if (!seen.terms().maintenance() || refused.isEmpty()) {
            return List.of();
        }
        GuardMatches liens = new GuardMatches(seen);
        return seen.classified().stream()
                .filter(one -> refused.contains(one.action().address()))
                .flatMap(one -> forAction(seen, one, liens, mayShow))
                .toList();
    }

    private static Stream<Request> forAction(
            CheckInput seen, ClassifiedChange one, GuardMatches liens, Predicate<String> mayShow) {
        String own = one.action().stateAddress();
        boolean stateful = StatefulDestroy.needsLift(seen, one);
        Map<String, Set<String>> guards = new TreeMap<>();
        if (stateful) {
            guards.put(own, new TreeSet<>());
        }
        Guarded.applying(seen, one, liens)
                .filter(GuardMatches.Lien::sure)
                .forEach(lien -> guards.computeIfAbsent(lien.address(), any -> new TreeSet<>())
                        .add(lien.guard().name()));
        LiftMatches lifts = new LiftMatches(seen, one);
        LiftScope scope = new LiftScope(
                lifts.effects(),
                lifts.identity()
                        .filter(it -> !ResourceIdentity.isMarked(one.action().before())
                                && !seen.secrets().contains(it.id())
                                && mayShow.test(it.id())
                                && mayShow.test(it.widely()))
                        .map(ResourceIdentity::label)
                        .filter(label -> label.length() <= MAX_RESOURCE)
                        .orElseGet(lifts::stateVersion));
        boolean backup = stateful
                && one.action().effect() != Effect.FORGET
                && RecoveryNeeds.lookup(seen, one, Set.of()).isEmpty();
        return guards.entrySet().stream()
                .map(it -> new Request(
                        it.getKey(),
                        List.copyOf(it.getValue()),
                        scope,
                        backup && it.getKey().equals(own),
                        DataWaiver.mustWait(seen, one.action())));
    }

    /** The last step of a refusal that a lift resolves. */
    static String advice(CheckInput seen) {
        return seen.background()
                .change()
                .map(change -> "If it is intended, a settings signer runs `holdpoint guard lift --for " + change
                        + "`. Then " + seen.background().requested().planAgain() + ".")
                .orElse("If it is intended, propose the change. Its refusal has the command that signs the lift.");
    }
}

package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.dataloss.LiftScopes;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.LiftScope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
     * @param masked whether a part of the address is withheld, which the signer must supply
     */
    public record Request(
            String address, List<String> guards, LiftScope scope, boolean needsBackup, boolean waits, boolean masked) {
        /** The same with its address as it may be published. */
        public Request at(String shown) {
            return new Request(shown, guards, scope, needsBackup, waits, !shown.equals(address));
        }
    }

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
        // One lift serves all the actions that harm a resource, so it must also allow those that have a lift already.
        Map<List<String>, List<Need>> byResource = needs(seen)
                .collect(Collectors.groupingBy(
                        it -> List.of(it.address(), resource(it.lifts(), mayShow)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byResource.entrySet().stream()
                .filter(it -> it.getValue().stream().map(Need::cause).anyMatch(refused::contains))
                .map(it -> request(seen, it.getValue(), it.getKey().getLast(), mayShow))
                .toList();
    }

    /** @param cause the address of the action that needs the lift */
    private record Need(String cause, String address, Optional<String> guard, LiftMatches lifts, boolean backup) {}

    private static Stream<Need> needs(CheckInput seen) {
        return Stream.concat(
                seen.lost().stream()
                        .filter(one -> StatefulDestroy.needsLift(seen, one))
                        .map(one -> new Need(
                                one.action().address(),
                                one.action().stateAddress(),
                                Optional.empty(),
                                new LiftMatches(seen, one),
                                one.action().effect() != Effect.FORGET
                                        && RecoveryNeeds.lookup(seen, one, Set.of())
                                                .isEmpty())),
                Guarded.all(seen).stream()
                        .flatMap(it -> it.liens().stream()
                                .filter(GuardMatches.Lien::sure)
                                .map(lien -> new Need(
                                        it.one().action().address(),
                                        lien.address(),
                                        Optional.of(lien.guard().name()),
                                        lien.lifts(),
                                        Guarded.needsBackup(seen, lien)))));
    }

    private static Request request(CheckInput seen, List<Need> needs, String resource, Predicate<String> mayShow) {
        return new Request(
                needs.getFirst().address(),
                needs.stream()
                        .flatMap(it -> it.guard().stream())
                        .distinct()
                        .sorted()
                        .toList(),
                LiftScopes.of(
                        needs.stream()
                                .flatMap(it -> it.lifts().harms().stream())
                                .toList(),
                        resource,
                        mayShow),
                needs.stream().anyMatch(Need::backup),
                needs.stream()
                        .anyMatch(
                                it -> DataWaiver.mustWait(seen, it.lifts().one().action())),
                false);
    }

    private static String resource(LiftMatches lifts, Predicate<String> mayShow) {
        return lifts.identity()
                .filter(it -> !ResourceIdentity.isMarked(lifts.one().action().before())
                        && !lifts.seen().secrets().contains(it.id())
                        && mayShow.test(it.id())
                        && mayShow.test(it.widely()))
                .map(ResourceIdentity::label)
                .filter(label -> label.length() <= MAX_RESOURCE)
                .orElseGet(lifts::stateVersion);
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

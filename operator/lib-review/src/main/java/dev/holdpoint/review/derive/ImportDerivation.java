package dev.holdpoint.review.derive;

import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.review.text.ImportReview;
import dev.holdpoint.review.text.PendingChanges;
import dev.holdpoint.review.text.Subject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives verdict and review of a state import. The plan of an import is never applied, so its findings neither refuse the
 * import nor raise its tier; the review only reports what that plan would change.
 */
public final class ImportDerivation {
    /** The rule id of every finding about an import. */
    public static final Rule RULE = new Rule(
            "state-import",
            Rule.Group.ATTENTION,
            "a change imports a state into a stack that has none",
            "ask, high",
            "The stack manages these resources from then on, and its lineage can never be changed.");

    /** Completes "cannot import: ". */
    public static final String NOT_A_STATE = "the upload is not a state file of format version 4";

    /** The highest first serial that the StackState CRD accepts. */
    public static final long MAX_SERIAL = 1_000_000;

    /** What the StackState CRD and APPROVE.txt can contain. The engines generate a UUID. */
    private static final Pattern LINEAGE = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /** A refusal by one of these rules means that the plan says nothing reliable about the upload. */
    private static final Set<String> UNRELIABLE_PLAN =
            Set.of("plan-incomplete", "plan-forged", "engine-unsupported", "state-foreign", "state-lost");

    private ImportDerivation() {}

    /** Why the stack could not store this state; empty when it can. */
    public static Optional<String> problem(byte[] state) {
        Optional<StateHead> head = StateHead.read(state);
        if (head.isEmpty()) {
            return Optional.of(NOT_A_STATE);
        }
        if (!LINEAGE.matcher(head.get().lineage()).matches()) {
            return Optional.of("its lineage must be 1 to 64 letters, digits, dots, hyphens or underscores");
        }
        return head.get().serial() > MAX_SERIAL
                ? Optional.of("its serial is " + head.get().serial() + ", and at most " + MAX_SERIAL
                        + " is supported; lower \"serial\" in the file")
                : Optional.empty();
    }

    /**
     * Returns {@code planned} for an ordinary change.
     *
     * @param planned the ordinary derivation; for an import, of the plan against the uploaded state
     */
    static Derived of(RoundSources sources, Derived planned, Derivation derivation) {
        InfrastructureChange change = sources.change();
        ChangeOperation operation = ChangeOperation.of(change);
        boolean withoutPlan = operation instanceof ChangeOperation.Restore restore
                && restore.from().skipsPlan()
                && sources.state().flatMap(derivation::state).isPresent();
        if (!operation.storesState() || (!withoutPlan && isUnreliable(planned.verdict()))) {
            return planned;
        }
        // An unreadable state is refused as plan-incomplete above.
        byte[] state = sources.state().orElseThrow();
        StateHead head = StateHead.read(state).orElseThrow();
        Set<String> managed = derivation.managed(state).orElseThrow();
        UnaryOperator<String> scrub = derivation.scrub(new KnownSecrets(
                Stream.concat(Stream.of(state), sources.replaced().stream()).toList(),
                Optional.of(sources.planJson()),
                PlanBundle.read(sources.planFile())
                        .flatMap(plan -> StaticScan.sensitive(
                                        sources.tree(),
                                        sources.settings().stack().getSpec())
                                .map(plan.secrets()::and))));
        if (operation instanceof ChangeOperation.Restore) {
            return RestoreDerivation.of(sources, planned, derivation, scrub).storing(managed);
        }
        Finding finding = RULE.ask(Tier.HIGH)
                .saw("imports a state with " + managed.size() + (managed.size() == 1 ? " resource" : " resources")
                        + " at serial " + head.serial() + ".")
                .approvers(
                        "Check that lineage and serial are those of the current state in the old backend.",
                        "Check that nothing applies against the old backend any more.");
        Verdict verdict = new Verdict.Humans(Tier.HIGH, List.of(finding));
        Quorum quorum = sources.settings().toApply(Tier.HIGH);
        ImportReview review = new ImportReview(
                subject(sources, scrub),
                sources.settings().stack().getMetadata().getName(),
                new ImportReview.State(head.lineage(), head.serial(), Sha256.of(state), byType(managed)),
                PendingChanges.read(planned.planJson()),
                finding,
                quorum,
                sources.remarks());
        return new Derived(
                        verdict,
                        quorum,
                        Optional.empty(),
                        new ApprovalStatement.Actions(0, 0, 0, 0, 0),
                        derivation.state(state).orElseThrow().resources(),
                        review.markdown(sources.settings().stack().getSpec().forgeReviews == ForgeReviews.Count),
                        review.json(),
                        RecoveryNeeds.NONE)
                .storing(managed);
    }

    private static boolean isUnreliable(Verdict verdict) {
        return verdict.findings().stream()
                .anyMatch(finding -> finding.severity() == Severity.REFUSE && UNRELIABLE_PLAN.contains(finding.rule()));
    }

    private static SortedMap<String, Integer> byType(Set<String> addresses) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        addresses.forEach(address -> counts.merge(Address.type(address), 1, Integer::sum));
        return counts;
    }

    static Subject subject(RoundSources sources, UnaryOperator<String> scrub) {
        InfrastructureChange change = sources.change();
        return new Subject(
                        change.getMetadata().getNamespace(),
                        change.getMetadata().getName(),
                        sources.plan().getSpec().round,
                        scrub.apply(change.getSpec().title),
                        scrub.apply(change.getSpec().reasoning),
                        sources.requester(),
                        RefNames.branch(ChangeIds.of(change)))
                .planned(sources.planFile());
    }
}

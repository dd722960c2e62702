package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.RecoveryTerms;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code stateful-destroy} findings for resources whose recovery points Holdpoint checks. They state the requirement and
 * no answer from the cloud, because three components must derive the same review at different times.
 */
final class RecoveryFindings {
    private final CheckInput seen;
    private final Set<String> destroyed;

    RecoveryFindings(CheckInput seen) {
        this.seen = seen;
        this.destroyed = seen.terms().recovery().isPresent() ? RecoveryNeeds.destroyed(seen) : Set.of();
    }

    /** Empty if a signed backup record decides for this resource. */
    Optional<Finding> of(ClassifiedChange one) {
        return RecoveryNeeds.lookup(seen, one, destroyed).map(lookup -> {
            if (new LiftMatches(seen, one).all().findAny().isEmpty()) {
                return StatefulDestroy.refusal(
                        seen,
                        one,
                        "Leave the resource in place. This plan cannot be approved, because no guard was lifted for this"
                                + " address before the change was opened.");
            }
            return switch (lookup) {
                case RecoveryNeeds.Lookup.Possible(var resource) ->
                    required(one, resource, seen.terms().recovery().orElseThrow());
                case RecoveryNeeds.Lookup.Impossible(var why, var remedy) ->
                    StatefulDestroy.RULE
                            .refuse(Tier.CRITICAL)
                            .at(one.action())
                            .saw(fate(one) + " Holdpoint cannot rely on its recovery points, because " + why + ".")
                            .requester(remedy, "Otherwise leave the resource in place.");
            };
        });
    }

    private static Finding required(ClassifiedChange one, DataResource resource, RecoveryTerms terms) {
        boolean takes = terms.takesBackups() && resource.kind().canBeBackedUp();
        return StatefulDestroy.RULE
                .ask(Tier.CRITICAL)
                .at(one.action())
                .saw(fate(one) + " The apply waits for a recovery point that survives the deletion and is at most "
                        + terms.hours() + " old. "
                        + (takes
                                ? "If there is none, Holdpoint takes one after approval."
                                : "If there is none, somebody must take one."))
                .approvers(
                        "Check that nothing writes to it any more: data written after the recovery point is lost.",
                        "The pull request's comment and the change's status name the recovery point. Holdpoint does not"
                                + " test a restore.");
    }

    private static String fate(ClassifiedChange one) {
        return FindingPhrases.fate(one.action()) + " It stores data.";
    }
}

package dev.holdpoint.settings.audit;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.core.ledger.StagingRecord;
import dev.holdpoint.review.derive.Soak;
import dev.holdpoint.settings.StagingSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies what an approval's entry says about staging: the signatures of a skip, or the staging order and the soak. That
 * the inputs were the same rests on the attestor's signature.
 *
 * @param before the entries before the approval's
 */
record StagingAudit(List<Proven> before, Roster roster, Instant time) {

    Optional<String> problem(PlanApproved approved) {
        Optional<StackSpec> stack =
                new StagingSettings(before).stack(approved.place().stack()).filter(spec -> spec.staging != null);
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        if (approved.staging().isEmpty()) {
            return Optional.of("its stack names a staging stack, and the entry says nothing about staging");
        }
        StagingRecord staging = approved.staging().get();
        return staging.skip()
                .flatMap(skip -> skip(approved, skip))
                .or(() -> staging.after().flatMap(place -> after(place, stack.get())));
    }

    private Optional<String> skip(PlanApproved approved, StagingRecord.Skip skip) {
        StagingSkip rule = new StagingSkip(
                new VoteContext(
                        approved.template(),
                        approved.previewCommit(),
                        approved.place().stack(),
                        skip.origin()),
                roster);
        Set<String> people = new HashSet<>();
        for (SignedTag tag : skip.tags()) {
            switch (rule.verify(tag, time)) {
                case Parsed.Ok<String>(var person) -> people.add(person);
                case Parsed.Bad<String>(var reason) -> {
                    return Optional.of("a tag to skip staging does not verify: " + reason);
                }
            }
        }
        return people.size() < StagingSkip.PEOPLE
                ? Optional.of("staging was skipped by fewer than two people")
                : Optional.empty();
    }

    private Optional<String> after(PlanApproved.Place place, StackSpec stack) {
        String order = "order " + place.order() + " of " + place.stack();
        Optional<StackApply> apply = StackApply.of(before, stack.staging.stack).stream()
                .filter(it -> it.approved().place().equals(place))
                .filter(it -> it.result() != StackApply.Result.FAILED
                        && !it.isStateOnly()
                        && !it.approved().isPartial())
                .findFirst();
        if (apply.isEmpty()) {
            return Optional.of(order + " is no apply of the staging stack, or it failed");
        }
        Duration soak = Soak.of(stack);
        return soak.isZero()
                        || (apply.get().succeeded()
                                && !time.isBefore(apply.get().time().plus(soak)))
                ? Optional.empty()
                : Optional.of("the soak of " + stack.staging.soak + " after " + order + " had not ended");
    }
}

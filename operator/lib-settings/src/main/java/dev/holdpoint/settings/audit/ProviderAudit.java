package dev.holdpoint.settings.audit;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.PlanAllowance;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.ProviderPermission;
import java.time.Instant;
import java.util.Optional;

/**
 * Verifies who allowed an approval's new providers. The list of sources, the text of a comment, and the comparison with an earlier
 * commit rest on the attestor's signature.
 */
record ProviderAudit(Roster roster, Instant time) {
    Optional<String> problem(PlanApproved approved) {
        return approved.providers()
                .filter(permission -> !person(approved, permission).equals(Optional.of(permission.person())))
                .map(permission -> "the permission of " + permission.person() + " for new providers does not verify");
    }

    private Optional<String> person(PlanApproved approved, ProviderPermission permission) {
        ApprovalStatement.Subject change = approved.template().subject();
        PlanAllowance allowance = new PlanAllowance(
                roster,
                approved.place().stack(),
                permission.origin(),
                permission.earlierCommit().orElse(change.changeCommit()),
                change.id(),
                Quorum.nobody());
        return switch (permission.proof()) {
            case ProviderPermission.ByTag(var tag) ->
                allowance.verify(tag, time).ok();
            case ProviderPermission.ByComment comment ->
                roster.holderOf(comment.account()).map(Person::name).filter(allowance.eligible()::contains);
        };
    }
}

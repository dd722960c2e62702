package dev.holdpoint.attestor;

import dev.holdpoint.api.BranchWaitStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.forge.Forge.UnmetRule.Kind;
import dev.holdpoint.ports.forge.ForgeProfile;
import dev.holdpoint.reconcile.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says who must act on a pull request's unmet rules. Nobody has to while a check may still start or the operator may still update
 * the branch, but that ends after a while.
 *
 * @param head of the pull request; empty while it is not ready for its rules to be read
 */
record BranchWait(Optional<String> head, List<UnmetRule> unmet) {
    private static final String HELD = "approved, and waiting for the branch rules: ";
    private static final int MAX_MESSAGE = 1500;
    private static final Duration FOR_CHECK = Duration.ofMinutes(10);
    private static final Duration FOR_UPDATE = Duration.ofMinutes(2);

    /** A finished check is no activity on the pull request, so nothing else wakes the change. */
    private static final Duration WHILE_RUNNING = Duration.ofSeconds(10);

    private static final Duration OTHERWISE = Duration.ofSeconds(30);

    BranchWait only(Predicate<UnmetRule> counts) {
        return new BranchWait(head, unmet.stream().filter(counts).toList());
    }

    /** Empty if all rules are met. */
    Optional<Outcome> outcome(RepositorySpec repository, ChangeStatus before, Instant now) {
        if (unmet.isEmpty()) {
            return Optional.empty();
        }
        Optional<BranchWaitStatus> wait = status(Optional.ofNullable(before.branchWait), now);
        Optional<BranchWaitStatus> overdue =
                wait.filter(it -> !now.isBefore(Instant.parse(it.since).plus(it.update ? FOR_UPDATE : FOR_CHECK)));
        Actor actor =
                overdue.map(it -> it.update ? Actor.APPROVERS : Actor.PLATFORM).orElseGet(this::actor);
        Optional<String> remedy = overdue.map(
                it -> it.update
                        ? "Holdpoint has not been able to update the branch, so " + howToUpdate(repository)
                        : "after " + FOR_CHECK.toMinutes()
                                + " minutes it is unlikely to start, so make it run for every pull request, or stop requiring it if its pipeline is retired");
        WaitCause cause = WaitReason.BRANCH_RULES
                .cause()
                .lacking(Stream.concat(unmet.stream().map(UnmetRule::text), remedy.stream())
                        .toList());
        return Optional.of(Outcome.awaits(
                        new Hold(HELD + causes() + remedy.map(it -> "; " + it).orElse(""), actor, cause),
                        now.plus(actor == Actor.HOLDPOINT ? WHILE_RUNNING : OTHERWISE))
                .with(status -> status.branchWait = wait.orElse(null)));
    }

    private static String howToUpdate(RepositorySpec repository) {
        String merge = "run `git pull && git merge origin/" + repository.baseBranch + " && git push` on it";
        return ForgeProfile.of(repository.forge.type).updatesByRebase()
                ? merge + ", and do not select Rebase, which voids the approvals"
                : "select Update branch on the pull request, or " + merge;
    }

    /** An update waits until no person has to act, or each merge would restart CI. A check may wait for one that is running. */
    private Optional<BranchWaitStatus> status(Optional<BranchWaitStatus> before, Instant now) {
        boolean update = has(Kind.OUTDATED);
        if (head.isEmpty() || actor() != Actor.HOLDPOINT || (!update && has(Kind.CHECK_PENDING))) {
            return Optional.empty();
        }
        BranchWaitStatus wait = new BranchWaitStatus();
        wait.update = update;
        wait.head = head.get();
        wait.since = before.filter(it -> wait.head.equals(it.head) && wait.update.equals(it.update))
                .map(it -> it.since)
                .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
        return Optional.of(wait);
    }

    private boolean has(Kind kind) {
        return unmet.stream().anyMatch(rule -> rule.kind() == kind);
    }

    String causes() {
        return Excerpt.marked(
                unmet.stream().map(rule -> rule.text().replace(';', ',')).collect(Collectors.joining("; ")),
                MAX_MESSAGE);
    }

    private Actor actor() {
        return unmet.stream()
                .map(rule -> switch (rule.kind()) {
                    case CHECK_PENDING, CHECK_MISSING, OUTDATED -> Actor.HOLDPOINT;
                    case CHECK_FAILED, CHANGES_REQUESTED, DRAFT, MERGE_REFUSED -> Actor.REQUESTER;
                    case REVIEWS -> Actor.APPROVERS;
                    case SETTINGS -> Actor.PLATFORM;
                    // After each merge, the forge checks the next pull request in line again.
                    case UNKNOWN -> rule.equals(UnmetRule.CHECKING) ? Actor.HOLDPOINT : Actor.PLATFORM;
                })
                .min(Comparator.comparingInt(
                        List.of(Actor.REQUESTER, Actor.PLATFORM, Actor.APPROVERS, Actor.HOLDPOINT)::indexOf))
                .orElseThrow();
    }
}

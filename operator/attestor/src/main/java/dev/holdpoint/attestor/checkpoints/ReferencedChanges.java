package dev.holdpoint.attestor.checkpoints;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.round.EarlierRevisions;
import dev.holdpoint.review.derive.Soak;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the UIDs of finished changes whose entries a decision about another change may still read. */
record ReferencedChanges(History history) {

    private static final Pattern PULL_REQUEST = Pattern.compile("[^/]+/pr-[0-9]+-");

    /** The ledger does not record that a pull request was closed. */
    private static final Duration PULL_REQUEST_IDLE = Duration.ofDays(30);

    private static final int MAX_DESTROYING = 200;

    /** A pull request's earlier changes decide which of its reviews count for the next one. */
    Set<String> ofPullRequests(Set<String> openNames, Instant horizon) {
        Set<String> open =
                openNames.stream().flatMap(name -> pullRequest(name).stream()).collect(Collectors.toSet());
        Set<String> uids = new HashSet<>();
        Map<String, String> unapplied = new HashMap<>();
        for (Proven proven : history.proven()) {
            if (proven.fact() instanceof ChangeEnded end) {
                pullRequest(end.subject().change()).ifPresent(pull -> {
                    if (open.contains(pull)) {
                        uids.add(end.subject().uid());
                    }
                    unapplied.remove(pull);
                    if (!history.isFullApply(end)
                            && proven.entry().time().plus(PULL_REQUEST_IDLE).isAfter(horizon)) {
                        unapplied.put(pull, end.subject().uid());
                    }
                });
            }
        }
        uids.addAll(unapplied.values());
        return uids;
    }

    private static Optional<String> pullRequest(String change) {
        Matcher name = PULL_REQUEST.matcher(change);
        return name.lookingAt() ? Optional.of(name.group()) : Optional.empty();
    }

    /** A rejection belongs to its pull request, so a rejected open change needs the decisions on all its earlier revisions. */
    Set<String> ofRejections(Changes changes, List<InfrastructureChange> outlines, Instant horizon) {
        EarlierRevisions revisions = new EarlierRevisions(changes);
        Rejections rejections = new Rejections(history.proven());
        Set<String> uids = new HashSet<>(rejections.toCarry(horizon.minus(PULL_REQUEST_IDLE)));
        outlines.stream()
                .filter(outline -> !ChangeObservation.of(outline).hasEnded())
                .flatMap(outline ->
                        changes
                                .find(
                                        outline.getMetadata().getNamespace(),
                                        outline.getMetadata().getName())
                                .stream())
                .map(revisions::of)
                .filter(rejections::any)
                .forEach(chain -> uids.addAll(rejections.decided(chain)));
        return uids;
    }

    /** The authors of a failed change cannot approve a pull request that has its branch. */
    Set<String> onBranches(Repository git, Refs refs, String base) {
        Set<String> names = new HashSet<>();
        for (String ref : refs.below(RefNames.OWN_BRANCHES)) {
            if (!ref.equals(RefNames.APPLIED) && !refs.unread().containsKey(ref)) {
                names.addAll(PullRequestAuthors.changesOn(
                        git, base, RefNames.shortName(ref), refs.at(ref).orElseThrow()));
            }
        }
        return history.proven().stream()
                .filter(proven -> proven.poll().isPresent()
                        && names.contains(proven.entry().field("Change")))
                .flatMap(proven -> proven.changeUid().stream())
                .collect(Collectors.toSet());
    }

    /** The orders of each staging stack back to the last one whose soak has ended, and its destroys since the next stack's last apply. */
    Set<String> inStaging(List<InfrastructureStack> stacks, Instant horizon) {
        Set<String> uids = new HashSet<>();
        for (InfrastructureStack stack : stacks) {
            StackSpec spec = stack.getSpec();
            if (spec.staging == null) {
                continue;
            }
            List<StackApply> staged = StackApply.of(history.proven(), spec.staging.stack);
            long soaked = staged.stream()
                    .filter(apply -> apply.succeeded()
                            && !apply.isStateOnly()
                            && apply.time().plus(Soak.of(spec)).isBefore(horizon))
                    .mapToLong(apply -> apply.approved().place().order())
                    .max()
                    .orElse(0);
            for (Proven proven : history.proven()) {
                if (proven.fact() instanceof PlanApproved approved
                        && approved.place().stack().equals(spec.staging.stack)
                        && approved.place().order() >= soaked) {
                    uids.add(approved.template().subject().uid());
                }
            }
            long applied = StackApply.of(history.proven(), stack.getMetadata().getName()).stream()
                    .filter(apply -> apply.succeeded() && !apply.isStateOnly())
                    .mapToLong(StackApply::entry)
                    .max()
                    .orElse(0);
            staged.reversed().stream()
                    .filter(apply -> apply.entry() >= applied
                            && apply.approved()
                                    .staging()
                                    .filter(it -> !it.destroys().isEmpty())
                                    .isPresent())
                    .limit(MAX_DESTROYING)
                    .forEach(apply ->
                            uids.add(apply.approved().template().subject().uid()));
        }
        return uids;
    }
}

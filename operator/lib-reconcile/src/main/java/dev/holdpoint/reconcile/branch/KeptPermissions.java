package dev.holdpoint.reconcile.branch;

import dev.holdpoint.core.approval.PlanAllowance;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.EffectivePolicies;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the commits whose permission to plan counts for a change's current commit. From edition 2, those include an earlier commit
 * with the same edits, capabilities and inputs. The operator and the attestor each compare the commits for themselves.
 */
public final class KeptPermissions {
    private KeptPermissions() {}

    /** The current commit comes first. The caller must still find a valid tag or comment for one of them. */
    public static List<PlanAllowance> allowances(ChangeContext context, ChangeBranch.Standing standing, Instant now) {
        PlanAllowance current = standing.allowance(context);
        if (!areKept(context)) {
            return List.of(current);
        }
        Stream<String> tagged = context.repository().tags(context.refs(), current.allRefs()).stream()
                .flatMap(tag -> current.commitAllowedBy(tag, now).stream());
        Optional<String> commented = context.refs()
                .at(RefNames.allowed(context.id()))
                .filter(any -> !context.refs().unread().containsKey(RefNames.allowed(context.id())));
        Stream<PlanAllowance> earlier = Stream.concat(tagged, commented.stream())
                .distinct()
                .filter(commit -> !commit.equals(current.commit())
                        && standing.capabilities().areAsIn(context, standing, commit))
                .map(current::forCommit);
        return Stream.concat(Stream.of(current), earlier).toList();
    }

    /** The move that puts that commit on {@link RefNames#allowed}, while the change's own ref still has it. */
    public static Optional<RefMove> keepCommented(ChangeContext context) {
        return Optional.ofNullable(context.change().getStatus())
                .map(status -> status.pullRequest)
                .map(pull -> pull.allowedCommit)
                .filter(commit -> areKept(context)
                        && context.refs()
                                .at(context.changeRefName())
                                .filter(head -> context.repository().contains(head, commit))
                                .isPresent())
                .map(commit -> new RefMove(
                        RefNames.allowed(context.id()),
                        context.refs().at(RefNames.allowed(context.id())),
                        Optional.of(commit)));
    }

    private static boolean areKept(ChangeContext context) {
        return EffectivePolicies.edition(context.settings().policySpecs()).includes(Edition.SECOND);
    }
}

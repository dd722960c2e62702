package dev.holdpoint.reconcile.edits;

import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether the edits of a change commit are on the base branch: by history, or by content when a person merged them by
 * hand or the forge did, in a way that leaves the commit itself out (squash, rebase).
 */
public final class OnBase {
    /** How far back a squash is searched for by its trailer. */
    private static final int MAX_SEARCHED = 200;

    private OnBase() {}

    /** @param changeCommit that is in no fetched history is on no branch */
    public static boolean holds(ChangeContext context, String changeCommit) {
        return since(context, changeCommit, false).isPresent();
    }

    /** Where they reached it: of the base branch's own line of commits the first that holds them; empty when none does. */
    public static Optional<String> since(ChangeContext context, String changeCommit) {
        return since(context, changeCommit, true);
    }

    /**
     * Whether a change has a pull request of its own and edits no file, as an import does. Checks with path filters never start for
     * it, so it counts as merged at its base commit once its commit is kept.
     */
    public static boolean needsNoMerge(ChangeContext context, String changeCommit) {
        Repository repository = context.repository();
        return ChangeOrigin.pullRequest(context.change()).isEmpty()
                && repository.contains(changeCommit, changeCommit)
                && firstParent(repository, changeCommit)
                        .filter(base -> repository.touched(base, changeCommit).isEmpty())
                        .isPresent();
    }

    /** The commits with edits that were approved in this round, in the ledger's words. */
    public static Stream<String> approved(ChangeContext context, int round) {
        return context.history().proven().stream()
                .map(Proven::fact)
                .filter(PlanApproved.class::isInstance)
                .map(PlanApproved.class::cast)
                .map(PlanApproved::template)
                .filter(t -> t.subject().uid().equals(context.uid()) && t.round() == round)
                .map(t -> t.subject().changeCommit());
    }

    /** Where the edits of a change reached the base branch, in the ledger's words. */
    public static Optional<String> mergedAs(ChangeContext context) {
        return context.history().proven().stream()
                .map(Proven::fact)
                .filter(ChangeEnded.class::isInstance)
                .map(ChangeEnded.class::cast)
                .filter(end -> end.subject().uid().equals(context.uid()))
                .findFirst()
                .flatMap(ChangeEnded::mergeCommit);
    }

    private static Optional<String> since(ChangeContext context, String changeCommit, boolean toTheFirst) {
        Repository repository = context.repository();
        Optional<String> head = context.refs().at(context.baseRef());
        Predicate<String> holds =
                head.filter(it -> repository.contains(it, changeCommit)).isPresent()
                        ? commit -> repository.contains(commit, changeCommit)
                        : commit -> sameContent(repository, commit, changeCommit);
        Optional<String> found = head.filter(holds);
        if (found.isEmpty()) {
            return head.flatMap(it -> named(repository, it, changeCommit)
                    .or(() -> AppliedCommit.isKept(context, changeCommit) && needsNoMerge(context, changeCommit)
                            ? firstParent(repository, changeCommit).filter(base -> repository.contains(it, base))
                            : Optional.empty()));
        }
        Optional<String> before = found.filter(it -> toTheFirst);
        while (before.isPresent()) {
            found = before;
            before = firstParent(repository, before.get()).filter(holds);
        }
        return found;
    }

    private static Optional<String> firstParent(Repository repository, String commit) {
        return CommitText.parents(repository.commit(commit)).stream().findFirst();
    }

    /** Finds a squash that has no edits, or whose files were edited again since, by the change's UID in its message. */
    private static Optional<String> named(Repository repository, String head, String changeCommit) {
        if (!repository.contains(changeCommit, changeCommit)) {
            return Optional.empty();
        }
        List<String> uid = CommitText.trailers(repository.commit(changeCommit), ChangeMessage.UID);
        String base = firstParent(repository, changeCommit).orElse("");
        return Stream.iterate(
                        Optional.of(head),
                        at -> at.filter(it -> !it.equals(base)).isPresent(),
                        at -> firstParent(repository, at.orElseThrow()))
                .limit(uid.isEmpty() ? 0 : MAX_SEARCHED)
                .map(Optional::orElseThrow)
                .filter(commit -> CommitText.trailers(repository.commit(commit), ChangeMessage.UID)
                                .containsAll(uid)
                        && lacksNothing(repository, commit, changeCommit))
                .findFirst();
    }

    private static boolean sameContent(Repository repository, String base, String changeCommit) {
        return repository.contains(changeCommit, changeCommit)
                && firstParent(repository, changeCommit)
                        .filter(parent ->
                                !repository.touched(parent, changeCommit).isEmpty())
                        .isPresent()
                && lacksNothing(repository, base, changeCommit);
    }

    private static boolean lacksNothing(Repository repository, String commit, String changeCommit) {
        return firstParent(repository, changeCommit)
                .filter(parent -> ThreeWayMerge.isContained(repository, parent, changeCommit, commit))
                .isPresent();
    }
}

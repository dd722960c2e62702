package dev.holdpoint.controller;

import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.branch.InputHistory;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.state.StateRestores;
import java.util.Optional;

/** Refuses a take-in whose pull request cannot have the outside edits, as after a mistyped number. */
record TakeInPullRequests(Forges forges) {
    /** Checked only until the take-in has its branch, because the pull request may be merged or closed during the review. */
    Optional<Objection> objection(ChangeContext context) {
        if (!context.settings().hasForge() || context.change().getStatus().branch != null) {
            return Optional.empty();
        }
        return StateRestores.of(context.change())
                .map(restore -> restore.pullRequest)
                .flatMap(number -> forges.of(context.settings().repository())
                        .get(number)
                        .map(pull -> problem(context, pull))
                        .orElse(Optional.of("does not exist"))
                        .map(problem -> StateRestores.objection(
                                "the take-in names pull request " + number + ", which " + problem + ".",
                                "Run `holdpoint state restore` again with the number of the open pull request that has the outside"
                                        + " edits. If the base branch has them already, leave `--pull-request` out.")));
    }

    private static Optional<String> problem(ChangeContext context, Forge.PullRequest pull) {
        if (!pull.base().equals(context.settings().repository().getSpec().baseBranch)) {
            return Optional.of("is not for the base branch");
        }
        return switch (pull.state()) {
            case Open, Detached -> Optional.empty();
            case Closed -> Optional.of("is closed");
            case Merged ->
                pull.mergeCommit()
                                .filter(merge -> hasUnappliedEdits(context, merge))
                                .isPresent()
                        ? Optional.empty()
                        : Optional.of("is already merged, so no other change would wait for it");
        };
    }

    /** True for an emergency's pull request that a person merged before the take-in. */
    private static boolean hasUnappliedEdits(ChangeContext context, String merge) {
        Repository repository = context.repository();
        String head = context.baseHead();
        return repository.contains(head, merge)
                && AppliedCommit.of(context, context.stack())
                        .flatMap(last -> last.mergeCommit().or(() -> Optional.of(last.changeCommit())))
                        .filter(applied -> repository.contains(applied, merge))
                        .isEmpty()
                && CommitText.parents(repository.commit(merge)).stream()
                        .limit(1)
                        .anyMatch(parent -> new InputHistory(
                                        repository, context.settings().stack().getSpec(), head)
                                .isAffectedBy(repository.touched(parent, merge).keySet()));
    }
}

package dev.holdpoint.controller.unapplied;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.branch.InputHistory;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The unapplied commits of one repository's stacks. Nothing is read while the base branch and the ledger stand still. After a push, one
 * diff decides which stacks are read again.
 */
final class TrackedRepository {
    private final Function<ChangeRepository, Repository> repositories;
    private final Function<ChangeRepository, LedgerReader> ledgers;
    private final ChangeRepository repository;
    private final List<InfrastructureStack> stacks;
    private Map<String, Result> results = Map.of();
    private Map<String, UnappliedCommits> unapplied = Map.of();
    private Optional<String> head = Optional.empty();
    private Optional<String> ledgerHead = Optional.empty();

    /** @param version the resourceVersion of the InfrastructureStack */
    private record Result(String version, AppliedCommit applied, InputHistory inputs, UnappliedCommits commits) {}

    /** @param before the same repository under earlier settings, whose results are reused; may be null */
    TrackedRepository(
            Function<ChangeRepository, Repository> repositories,
            Function<ChangeRepository, LedgerReader> ledgers,
            ChangeRepository repository,
            List<InfrastructureStack> stacks,
            TrackedRepository before) {
        this.repositories = repositories;
        this.ledgers = ledgers;
        this.repository = repository;
        this.stacks = stacks;
        if (before != null && before.repository.getSpec().version.equals(repository.getSpec().version)) {
            results = before.results;
            head = before.head;
        }
    }

    /** By stack name, as of the last {@link #refresh}. */
    Map<String, UnappliedCommits> unapplied() {
        return unapplied;
    }

    /** Returns whether {@link #unapplied} has changed. */
    boolean refresh() {
        Repository git = repositories.apply(repository);
        Refs refs = git.lastFetched();
        String branch = repository.getSpec().baseBranch;
        String now = refs.at(RefNames.HEADS + branch)
                .orElseThrow(() -> new Stalled("the repository has no branch " + branch + "; create it"));
        if (head.equals(Optional.of(now)) && ledgerHead.equals(refs.at(RefNames.LEDGER))) {
            return false;
        }
        results = read(git, refs, now);
        head = Optional.of(now);
        ledgerHead = refs.at(RefNames.LEDGER);
        Map<String, UnappliedCommits> before = unapplied;
        unapplied = new HashMap<>();
        for (InfrastructureStack stack : stacks) {
            Result result = results.get(stack.getMetadata().getName());
            unapplied.put(stack.getMetadata().getName(), result == null ? UnappliedCommits.NONE : result.commits());
        }
        return !unapplied.equals(before);
    }

    /** Leaves out stacks that were never applied. */
    private Map<String, Result> read(Repository git, Refs refs, String now) {
        History history = ledgers.apply(repository).read(refs, Optional.empty());
        Map<String, AppliedCommit> lastApplied = AppliedCommit.byStack(history, history.proven(), refs);
        // After a force-push, no earlier result is valid.
        Optional<Set<String>> touched = head.filter(old -> git.contains(now, old))
                .map(old -> git.touched(old, now).keySet());
        Map<String, Result> fresh = new HashMap<>();
        for (InfrastructureStack stack : stacks) {
            String name = stack.getMetadata().getName();
            String version = stack.getMetadata().getResourceVersion();
            AppliedCommit applied = lastApplied.get(name);
            Result old = results.get(name);
            if (old != null
                    && old.version().equals(version)
                    && applied != null
                    && old.applied().changeCommit().equals(applied.changeCommit())
                    && (old.commits().isEmpty() || old.commits().applied().isPresent())
                    && touched.filter(paths -> !old.inputs().isAffectedBy(paths))
                            .isPresent()) {
                fresh.put(name, old);
            } else if (applied != null) {
                InputHistory inputs = new InputHistory(git, stack.getSpec(), now);
                fresh.put(name, new Result(version, applied, inputs, inputs.since(applied, history)));
            }
        }
        return fresh;
    }
}

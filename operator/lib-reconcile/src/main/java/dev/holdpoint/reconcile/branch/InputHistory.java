package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.review.scan.StaticScan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the commits that changed a stack's inputs, as {@code git log APPLIED..HEAD -- INPUTS} does. A merge whose inputs equal those of
 * one parent is skipped for that parent, so the person who only merged a pull request is not among its authors.
 */
public final class InputHistory {
    private static final int MAX_VISITED = 5_000;
    private static final int MAX_LISTED = 200;
    private static final int MAX_EMAILS = 1_000;

    private final Repository repository;
    private final String head;
    private final InputPaths inputs;

    public InputHistory(Repository repository, StackSpec stack, String head) {
        this.repository = repository;
        this.head = head;
        this.inputs =
                StaticScan.inputs(path -> repository.tree(head, path), stack).used();
    }

    /** Whether one of these paths, as {@link Repository#touched} lists them, may be an input. */
    public boolean isAffectedBy(Set<String> touched) {
        return touched.size() > Repository.MAX_TOUCHED || touched.stream().anyMatch(inputs::contains);
    }

    /** The commits after the last apply; none if the inputs are as they were then, for example after a revert. */
    public UnappliedCommits since(AppliedCommit last, History ledger) {
        Optional<String> applied = last.in(repository, head);
        if (applied.isPresent() && !differ(applied.get(), head)) {
            return UnappliedCommits.NONE;
        }
        Walk walk = new Walk(applied);
        boolean finished = walk.run();
        List<String> ids = walk.listed.isEmpty()
                ? List.of(walk.discardingMerge())
                : Stream.concat(
                                walk.listed.stream().flatMap(commit -> unsquashed(commit, last, ledger).stream()),
                                walk.discarding.stream())
                        .toList();
        Set<String> emails = emails(ids, ledger);
        return new UnappliedCommits(
                applied,
                ids.stream().map(this::describe).toList(),
                emails,
                finished
                        && applied.isPresent()
                        && !walk.listed.isEmpty()
                        && walk.discarding.isEmpty()
                        && emails.size() < MAX_EMAILS);
    }

    /** The same commits by their ids on the base branch, which no later ledger entry changes. */
    List<UnappliedCommits.Commit> after(String applied) {
        if (!differ(applied, head)) {
            return List.of();
        }
        Walk walk = new Walk(Optional.of(applied));
        walk.run();
        return (walk.listed.isEmpty()
                        ? Stream.of(walk.discardingMerge())
                        : Stream.concat(walk.listed.stream(), walk.discarding.stream()))
                .map(this::describe)
                .toList();
    }

    /**
     * The change commits of other stacks that the forge squashed into exactly this commit, or else the commit itself. The squash of
     * an agent's change names the operator's account as its author.
     */
    private List<String> unsquashed(String commit, AppliedCommit last, History ledger) {
        byte[] raw = repository.commit(commit);
        // The commit of an extra pull request is such a squash too, and a merge commit keeps it.
        List<String> named = CommitText.trailers(raw, ChangeMessage.BRANCH).isEmpty()
                ? List.of()
                : CommitText.trailers(raw, ChangeMessage.UID);
        List<String> changes = ledger.proven().stream()
                .flatMap(entry -> entry.fact() instanceof ChangeEnded ended
                                && ended.mergeCommit()
                                        .filter(merge -> merge.equals(commit)
                                                || (named.contains(
                                                                ended.subject().uid())
                                                        && broughtIn(merge, commit)))
                                        .isPresent()
                        ? ended.order().stream()
                        : Stream.empty())
                .flatMap(order -> ledger.approval(order.place()).stream())
                .map(approved -> approved.template().subject().changeCommit())
                .filter(change -> last.archive()
                        .filter(archive -> repository.contains(archive, change))
                        .isPresent())
                .toList();
        if (changes.isEmpty() || parents(commit).size() != 1) {
            return List.of(commit);
        }
        Set<String> unexplained = new HashSet<>(
                repository.touched(parents(commit).getFirst(), commit).keySet());
        for (String change : changes) {
            Set<String> apart = repository.touched(change, commit).keySet();
            repository.touched(parents(change).getFirst(), change).keySet().stream()
                    .filter(path -> apart.size() <= Repository.MAX_TOUCHED && !apart.contains(path))
                    .forEach(unexplained::remove);
        }
        return unexplained.isEmpty() ? changes : List.of(commit);
    }

    private boolean broughtIn(String merge, String commit) {
        return repository.contains(merge, commit)
                && !repository.contains(parents(merge).getFirst(), commit);
    }

    private final class Walk {
        private final Optional<String> applied;
        private final Deque<String> queue = new ArrayDeque<>(List.of(head));
        private final Set<String> visited = new HashSet<>();
        private final List<String> listed = new ArrayList<>();
        private final List<String> skippedMerges = new ArrayList<>();

        /** Skipped merges that threw away a parent's edits. */
        private final List<String> discarding = new ArrayList<>();

        Walk(Optional<String> applied) {
            this.applied = applied;
        }

        /** Returns false if it stopped at a limit. Without an applied commit there is no end, so one commit is enough. */
        boolean run() {
            int most = applied.isPresent() ? MAX_LISTED : 1;
            while (!queue.isEmpty() && visited.size() < MAX_VISITED && listed.size() < most) {
                String commit = queue.poll();
                if (visited.add(commit)) {
                    visit(commit);
                }
            }
            return queue.isEmpty();
        }

        private void visit(String commit) {
            List<String> parents = parents(commit);
            Optional<String> same =
                    parents.stream().filter(parent -> !differ(parent, commit)).findFirst();
            if (same.isPresent()) {
                queue.add(same.get());
                if (parents.size() > 1) {
                    skippedMerges.add(commit);
                }
                if (discarding.size() < MAX_LISTED
                        && parents.stream().anyMatch(parent -> discards(commit, same.get(), parent))) {
                    discarding.add(commit);
                }
            } else if (applied.filter(it -> repository.contains(it, commit)).isEmpty()) {
                listed.add(commit);
                parents.stream().filter(parent -> !isAsApplied(parent)).forEach(queue::add);
            }
        }

        private boolean discards(String merge, String kept, String other) {
            return !other.equals(kept)
                    && differ(other, merge)
                    && repository
                            .mergeBase(kept, other)
                            .filter(fork -> differ(fork, other))
                            .isPresent()
                    && applied.filter(it -> repository.contains(it, merge)).isEmpty();
        }

        private boolean isAsApplied(String commit) {
            return applied.filter(it -> !differ(it, commit)).isPresent();
        }

        /** No commit edits the inputs if a merge threw the applied edits away, as {@code git merge -s ours} does. */
        String discardingMerge() {
            return skippedMerges.stream()
                    .filter(merge -> parents(merge).stream().anyMatch(this::isAsApplied))
                    .findFirst()
                    .orElse(head);
        }
    }

    private boolean differ(String one, String other) {
        return isAffectedBy(repository.touched(one, other).keySet());
    }

    private List<String> parents(String commit) {
        return CommitText.parents(repository.commit(commit));
    }

    private UnappliedCommits.Commit describe(String commit) {
        byte[] raw = repository.commit(commit);
        return new UnappliedCommits.Commit(commit, CommitText.authorEmail(raw), CommitText.subject(raw));
    }

    private Set<String> emails(List<String> commits, History ledger) {
        return Stream.concat(commits.stream().flatMap(this::emails), pushedEmails(commits, ledger))
                .distinct()
                .sorted()
                .limit(MAX_EMAILS)
                .collect(Collectors.toSet());
    }

    /** The range from each parent contains the commit; for a merge, the intersection leaves out the merged branches. */
    private Stream<String> emails(String commit) {
        List<Set<String>> ranges = parents(commit).stream()
                .map(parent -> repository.emails(parent, commit))
                .toList();
        return ranges.isEmpty()
                ? Stream.of(describe(commit).author())
                : ranges.getFirst().stream().filter(email -> ranges.stream().allMatch(range -> range.contains(email)));
    }

    /** Holdpoint's commit for another stack names only the requester. The ledger has the authors of the branch that it copied. */
    private static Stream<String> pushedEmails(List<String> commits, History ledger) {
        return ledger.proven().stream()
                .flatMap(InputHistory::voteContext)
                .filter(vote -> commits.contains(vote.template().subject().changeCommit()))
                .flatMap(vote -> vote.origin().emails().stream());
    }

    private static Stream<VoteContext> voteContext(Proven entry) {
        if (entry.fact() instanceof VoteRecorded vote) {
            return Stream.of(vote.poll());
        }
        return entry.fact() instanceof ReviewWitnessed review ? Stream.of(review.poll()) : Stream.empty();
    }
}

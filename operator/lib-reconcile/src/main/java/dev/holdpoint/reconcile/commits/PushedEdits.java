package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.GitSource;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the edits that an agent pushed, by comparing its branch with the merge base. */
final class PushedEdits {
    /** Most files; people cannot review more. */
    private static final int MAX_EDITS = 1_000;

    private final Repository repository;
    private final Refs refs;
    private final BaseBranch target;
    private final Requested requested;
    private final MergeRule rule;

    PushedEdits(Repository repository, Refs refs, BaseBranch target, Requested requested, MergeRule rule) {
        this.rule = rule;
        this.requested = requested;
        this.repository = repository;
        this.refs = refs;
        this.target = target;
    }

    /** The pushed edits on the base commit, or objections. */
    record Reading(Optional<ThreeWayMerge> merge, Set<String> emails, List<EditFinding> findings) {
        static Reading refused(String rule, String where, String saw, String remedy) {
            return new Reading(Optional.empty(), Set.of(), List.of(new EditFinding(rule, where, saw, remedy)));
        }
    }

    Reading read(GitSource asked) {
        if (asked.ref == null && asked.commit == null) {
            return Reading.refused(
                    "source-ambiguous",
                    "source.git",
                    "it names nothing.",
                    "Name a branch under agents/, a commit of one, or both.");
        }
        return switch (find(asked)) {
            case UntrustedRef.Here(var commit) -> read(commit, path -> true);
            case UntrustedRef.Missing(var why) ->
                Reading.refused(
                        "source-missing",
                        "source.git",
                        why + ".",
                        "Push it to a branch under agents/, then create the change again.");
            case UntrustedRef.TooMuch(var why) ->
                Reading.refused(
                        "source-too-large",
                        "source.git",
                        why + ".",
                        "Take the large file out of the branch's whole history, not only out of its last commit, and push"
                                + " the branch again; or delete other branches under agents/.");
        };
    }

    /** Reachable from a branch of agents at the remote now: what only an old cache still holds does not count. */
    private UntrustedRef find(GitSource asked) {
        if (asked.ref != null && !asked.ref.startsWith(RefNames.AGENTS)) {
            return new UntrustedRef.Missing("no branch under agents/ holds it");
        }
        return asked.commit == null
                ? repository.bring(refs, asked.ref)
                : repository.holding(refs, asked.ref == null ? RefNames.AGENTS : asked.ref, asked.commit);
    }

    /** The edits of a pull request's commit in the listed files. Its pushers are returned among the authors. */
    Reading read(ChangeOrigin.PullRequest pull, String requester) {
        return switch (find(pull)) {
            case UntrustedRef.Here(var commit) ->
                withPushers(read(commit, Set.copyOf(pull.paths())::contains), pull, requester);
            case UntrustedRef.Missing(var why) ->
                Reading.refused("source-missing", "source.pullRequest", why + ".", "Push to the pull request again.");
            case UntrustedRef.TooMuch(var why) ->
                Reading.refused(
                        "source-too-large",
                        "source.pullRequest",
                        why + ".",
                        "Remove the large file from the branch's whole history, and push the branch again.");
        };
    }

    /** A split change's commit reaches its pull request only once it may be planned. */
    private UntrustedRef find(ChangeOrigin.PullRequest pull) {
        Stream<String> ofParent = pull.parent().stream()
                .map(ChangeIds::of)
                .flatMap(id -> Stream.of(RefNames.held(id), RefNames.branchRef(id)));
        return ofParent.sorted(Comparator.comparing(ref -> refs.at(ref).isEmpty()))
                .map(ref -> repository.holding(refs, ref, pull.commit()))
                .filter(UntrustedRef.Here.class::isInstance)
                .findFirst()
                .orElseGet(() -> repository.holding(refs, pull.ref(), pull.commit()));
    }

    private static Reading withPushers(Reading reading, ChangeOrigin.PullRequest pull, String requester) {
        Set<String> authors = new HashSet<>(reading.emails());
        ForgeAccount.ofUserName(requester)
                .ifPresent(author ->
                        pull.pushers().forEach(id -> authors.add(new ForgeAccount(author.forge(), id).userName())));
        return new Reading(reading.merge(), authors, reading.findings());
    }

    private Reading read(String source, Predicate<String> included) {
        List<String> forks = repository.mergeBases(source, target.base());
        if (forks.isEmpty()) {
            return Reading.refused(
                    "source-unrelated",
                    "source.git",
                    "it has no history in common with " + target.branch() + ".",
                    "Start the branch from " + target.branch() + ".");
        }
        if (forks.size() > 1
                && ThreeWayMerge.of(repository, rule, target.base(), source).isEmpty()) {
            return Reading.refused(
                    "edit-conflict",
                    "source.git",
                    "it has several merge bases with " + target.branch() + ", which give different edits.",
                    "Merge " + target.branch() + " into the branch, and push again.");
        }
        return compare(source, forks.getFirst(), included);
    }

    private Reading compare(String source, String fork, Predicate<String> included) {
        SortedMap<String, Integer> touched = repository.touched(fork, source);
        if (touched.size() > Repository.MAX_TOUCHED
                || touched.keySet().stream().filter(included).count() > MAX_EDITS) {
            return Reading.refused(
                    "edit-too-large",
                    "(all)",
                    "more than " + MAX_EDITS + " files.",
                    "Split it into changes that people can review.");
        }
        ThreeWayMerge merge = ThreeWayMerge.of(repository, rule, fork, target.base(), source, touched, included);
        List<EditFinding> findings = new MergeConflicts(merge, fork, target).findings(requested);
        return new Reading(
                Optional.of(merge),
                repository.emails(fork, source, new PullRequestCommits(repository, target.base())::isNeutral),
                findings);
    }
}

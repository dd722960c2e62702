package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.flow.pullrequest.MergeFlow;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Content;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Method;
import dev.holdpoint.core.flow.pullrequest.OtherEdits;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads what {@link MergeFlow} decides on, and changes nothing. The performer works on the same objects. */
final class MergeObserver {
    private static final int MAX_RULES = 1000;
    private static final int MAX_PATH = 200;

    final ChangeContext context;

    /** The merge commit of the applied change commits, on the head of the base branch. */
    final CommitDraft merge;

    final LazyFact<ExtraPullRequest> extra;

    private final Optional<String> head;
    private final Predicate<Forge.PullRequest> refused;
    private final PullRequestDependencies parts;
    private final LazyFact<Optional<Forge.PullRequest>> pull;

    /** @param refused whether the forge has refused to merge a pull request at its head */
    MergeObserver(
            PullRequestDependencies parts,
            ChangeContext context,
            CommitDraft merge,
            Predicate<Forge.PullRequest> refused) {
        this.parts = parts;
        this.context = context;
        this.merge = merge;
        this.refused = refused;
        this.extra = new LazyFact<>(() -> new ExtraPullRequest(context, forge(), parts.changes(), merge));
        this.head = head(context);
        this.pull = new LazyFact<>(() -> Revisions.number(context.change()).flatMap(forge()::get));
    }

    Forge forge() {
        return parts.forges().of(context.settings().repository());
    }

    /** The pull request with the head that Git shows; the forge may lag. */
    Forge.PullRequest pull() {
        return pull.get().orElseThrow().at(head.orElseThrow());
    }

    MergeSnapshot snapshot(Instant now) {
        String commit = context.change().getStatus().branch.changeCommit;
        return new MergeSnapshot(
                method(),
                Duration.between(lastApply(), now),
                OnBase.needsNoMerge(context, commit),
                new LazyFact<>(() -> PullRequestObserver.state(context, pull.get())),
                new LazyFact<>(() -> head.map(this::content).orElseGet(this::withoutHead)),
                rules(this::pull),
                new LazyFact<>(() -> extra.get()
                        .missing()
                        .orElseGet(() ->
                                new MergeSnapshot.Extra.Open(extra.get().pull().url(), rules(extra.get()::pull)))),
                new MergeSnapshot.Commands(
                        "git fetch origin " + RefNames.branch(context.id()) + " && git merge " + commit
                                + " && git push",
                        "git pull && git merge " + context.baseHead() + " && git push"));
    }

    /** A group's merge becomes due with its last apply, whichever of its stacks merges. */
    private Instant lastApply() {
        return ChangeGroup.of(context.change(), parts.changes()).changes().stream()
                .flatMap(it -> ChangeGroup.appliedAt(it).stream())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private MergeSnapshot.Rules rules(Supplier<Forge.PullRequest> of) {
        LazyFact<List<UnmetRule>> unmet = new LazyFact<>(() -> MergeRules.unmet(context, forge(), of.get()));
        return new MergeSnapshot.Rules(
                new LazyFact<>(() -> context.settings().forgeProfile().hidesBranchRules()
                        && !context.repository().contains(of.get().headCommit(), context.baseHead())),
                new LazyFact<>(() -> MergeRules.isOutdated(context, forge(), of.get())),
                new LazyFact<>(() -> isReviewed(of.get())),
                new LazyFact<>(() -> refused.test(of.get())
                        && unmet.get().stream().anyMatch(rule -> rule.kind() != UnmetRule.Kind.UNKNOWN)),
                new LazyFact<>(() -> hold(unmet.get())));
    }

    /** A forge counts the approval of somebody who pushed edits to another author's pull request. */
    private boolean isReviewed(Forge.PullRequest now) {
        PullRequestCommits commits = context.pullRequestCommits();
        return forge().hasRequiredReviews(
                        now,
                        Set.copyOf(commits.downToSource(now.headCommit())),
                        commits.editors(forge().pushes(now), now.headCommit()));
    }

    private Method method() {
        ForgeSpec forge = context.settings().repository().getSpec().forge;
        if (forge == null || forge.merge != MergeMode.PullRequest) {
            return Method.PUSH;
        }
        return Boolean.TRUE.equals(forge.mergeOtherEdits) ? Method.WHOLE_PULL_REQUEST : Method.PULL_REQUEST;
    }

    private static Actor actor(UnmetRule rule) {
        return switch (rule.kind()) {
            case CHECK_PENDING, CHECK_MISSING, OUTDATED, UNKNOWN -> Actor.HOLDPOINT;
            case REVIEWS -> Actor.APPROVERS;
            case CHECK_FAILED, CHANGES_REQUESTED, DRAFT, MERGE_REFUSED, SETTINGS -> Actor.PLATFORM;
        };
    }

    private static Optional<Hold> hold(List<UnmetRule> rules) {
        Actor next = Stream.of(Actor.PLATFORM, Actor.APPROVERS)
                .filter(it -> rules.stream().anyMatch(rule -> actor(rule) == it))
                .findFirst()
                .orElse(Actor.HOLDPOINT);
        return rules.stream()
                .map(UnmetRule::text)
                .reduce((one, other) -> one + "; " + other)
                .map(text -> new Hold(Excerpt.marked(text, MAX_RULES), next, WaitReason.BRANCH_RULES));
    }

    /** A head that is too large has other edits. One that is missing may come back. */
    private Content withoutHead() {
        if (PlanHeads.isOnSource(context.change()) && bringSource(context) instanceof UntrustedRef.Missing(var why)) {
            throw new Unavailable("applied, but the pull request's head cannot be read: " + why);
        }
        return new Content.Unapplied();
    }

    private Content content(String commit) {
        Repository repository = context.repository();
        if (isComplete(commit)
                && ThreeWayMerge.giveTheSame(
                        repository,
                        MergeRule.of(context.change()),
                        merge.parents().getFirst(),
                        commit,
                        repository.write(merge))) {
            return new Content.Applied();
        }
        boolean mixed = parts.stacks()
                        .unapplied(context, parts.ports().stateStore(), parts.changes(), commit)
                        .filter(names -> parts.stacks().onlyObserve(context, names))
                        .isPresent()
                && isGroupApplied()
                && merge.parents().stream()
                        .skip(1)
                        .allMatch(applied -> AffectedStacks.hasEditsOf(context, commit, applied, Set.of()));
        // Git may resolve a conflict by following a rename, and so write a path that was never judged.
        return ThreeWayMerge.of(repository, context.baseHead(), commit)
                .filter(whole -> mixed && whole.conflicts().isEmpty())
                .<Content>map(whole -> new Content.Mixed(
                        new PlanHeads(context, parts.changes()).hasEdits(commit) && hasOwnHistory(commit),
                        forPerson(commit, whole)))
                .orElseGet(Content.Unapplied::new);
    }

    private Optional<String> forPerson(String commit, ThreeWayMerge whole) {
        SortedMap<String, Integer> others = new TreeMap<>(whole.edits());
        others.keySet().removeAll(merge.writes().keySet());
        return others.entrySet().stream()
                .filter(file -> OtherEdits.needPerson(file.getKey(), file.getValue()))
                .findFirst()
                .map(file -> "they include " + Excerpt.marked(file.getKey(), MAX_PATH))
                .or(() -> Stream.of(context.baseHead(), commit)
                        .flatMap(at -> parts.stacks().of(context, at, commit, new TreeSet<>(others.keySet())).stream())
                        .findFirst()
                        .map(it ->
                                "they include inputs of the stack " + it.stack().name()));
    }

    /** The heads of the pull requests that a pushed merge leaves with nothing to apply or to merge. */
    List<String> completeHeads() {
        Optional<String> linked = ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest source
                        && !PlanHeads.isOnSource(context.change())
                ? sourceHead(context)
                        .filter(it -> context.pullRequestCommits().source(it).equals(source.commit()) && isCovered(it))
                : Optional.empty();
        return Stream.concat(head.filter(this::isComplete).stream(), linked.stream())
                .toList();
    }

    private boolean isComplete(String commit) {
        return new PlanHeads(context, parts.changes()).hasEdits(commit) && isCovered(commit);
    }

    private boolean isCovered(String commit) {
        PullRequestCommits commits = context.pullRequestCommits();
        return isGroupApplied()
                && commits.pending(commits.source(commit))
                        .filter(merge.writes().keySet()::containsAll)
                        .isPresent()
                && hasOwnHistory(commit);
    }

    private boolean isGroupApplied() {
        return ChangeGroup.of(context.change(), parts.changes())
                .unappliedStacks()
                .isEmpty();
    }

    /** A change whose commit is in the merged history would count as merged. */
    private boolean hasOwnHistory(String commit) {
        String source = context.pullRequestCommits().source(commit);
        return context.isSignedByOperator(source)
                || !context.pullRequestCommits().hasChangeCommit(source);
    }

    /** The head of the pull request that shows the change. */
    private static Optional<String> head(ChangeContext context) {
        InfrastructureChange change = context.change();
        if (PlanHeads.isOnSource(change)) {
            return sourceHead(context);
        }
        return Optional.ofNullable(change.getStatus().pullRequest)
                .filter(pull -> pull.number != null)
                .flatMap(pull ->
                        context.refs().at(pull.branch == null ? context.branchRef() : RefNames.HEADS + pull.branch));
    }

    private static Optional<String> sourceHead(ChangeContext context) {
        return bringSource(context) instanceof UntrustedRef.Here(var head) ? Optional.of(head) : Optional.empty();
    }

    private static UntrustedRef bringSource(ChangeContext context) {
        return context.repository()
                .bring(
                        context.refs(),
                        ChangeOrigin.pullRequest(context.change()).orElseThrow().ref());
    }
}

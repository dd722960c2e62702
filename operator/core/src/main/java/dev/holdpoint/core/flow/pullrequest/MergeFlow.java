package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Content;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Extra;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Method;
import dev.holdpoint.core.flow.pullrequest.MergeStep.Action;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides how applied edits reach the base branch. Where the forge merges, edits are pushed only if no open pull request can bring them,
 * and get an extra pull request if that push is denied.
 */
public final class MergeFlow {
    /** A forge can refuse a merge in the moment after our status has turned green. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** After this time, checks that have not finished need a person. */
    private static final Duration LONGEST_CHECKS = Duration.ofMinutes(30);

    private static final Duration SHORTEST_DELAY = Duration.ofMillis(300);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(30);
    private static final Duration OPENING_DELAY = Duration.ofSeconds(2);
    private static final MergeStep DONE = new MergeStep.Done();

    private final MergeSnapshot seen;
    private final Replies<MergeStep> steps;

    /** Empty while the steps are for the change's own pull request. */
    private final Optional<Extra.Open> extra;

    private MergeFlow(MergeSnapshot seen, Replies<MergeStep> steps, Optional<Extra.Open> extra) {
        this.seen = seen;
        this.steps = steps;
        this.extra = extra;
    }

    /** Decides the one next step. */
    public static MergeStep decide(MergeSnapshot seen, Replies<MergeStep> steps) {
        MergeFlow flow = new MergeFlow(seen, steps, Optional.empty());
        if (seen.method() == Method.PUSH) {
            return flow.push(flow::mayNotPush);
        }
        return steps.ask(Action.KEEP_COMMITS, reply -> {
            if (reply instanceof Reply.Denied(var why)) {
                return flow.blocked(Actor.PLATFORM, why + "; give its account that right");
            }
            // A kept commit without edits counts as merged.
            return reply instanceof Reply.Done && !seen.unchanged() ? flow.byPullRequest() : DONE;
        });
    }

    private MergeStep byPullRequest() {
        return switch (seen.state().get()) {
            case OPEN -> whileOpen();
            case CLOSED, RETARGETED, ABSENT, MERGED -> alone();
        };
    }

    private MergeStep whileOpen() {
        return switch (seen.content().get()) {
            case Content.Applied applied -> upToDate(this::askForge);
            case Content.Unapplied unapplied -> alone();
            case Content.Mixed mixed
            when seen.method() == Method.PULL_REQUEST ->
                push(why -> mixed.planned() ? upToDate(() -> askPerson("")) : askPerson(""));
            // An update would run the CI of those commits in the operator's name.
            case Content.Mixed mixed when !mixed.planned() -> askPerson(" because some commits were not planned");
            case Content.Mixed mixed ->
                upToDate(() -> mixed.forPerson().isEmpty()
                                && seen.rules().reviewed().get()
                        ? askForge()
                        : askPerson(" because "
                                + mixed.forPerson().orElse("no review that the base branch requires covers them")));
        };
    }

    private MergeStep alone() {
        return switch (seen.extra().get()) {
            case Extra.Missing.NO_BRANCH -> push(why -> pushExtra());
            case Extra.Missing.OTHER_EDITS -> pushExtra();
            case Extra.Missing.NOT_OPEN -> steps.take(Action.OPEN_EXTRA).end(opening());
            case Extra.Open open -> {
                MergeFlow flow = new MergeFlow(seen, steps, Optional.of(open));
                yield flow.upToDate(flow::askForge);
            }
        };
    }

    private MergeStep pushExtra() {
        return steps.ask(
                Action.PUSH_EXTRA, reply -> reply instanceof Reply.Denied(var why) ? mayNotPush(why) : opening());
    }

    private static MergeStep opening() {
        return new MergeStep.Wait(
                new Hold(
                        "applied; opening an extra pull request with the applied edits alone",
                        Actor.HOLDPOINT,
                        WaitReason.MERGE),
                OPENING_DELAY);
    }

    private MergeSnapshot.Rules rules() {
        return extra.map(Extra.Open::rules).orElseGet(seen::rules);
    }

    private MergeStep onPull(MergeStep step) {
        return extra.isPresent() ? new MergeStep.OnExtra(step) : step;
    }

    private String pull() {
        return extra.map(it -> "the extra pull request " + it.url() + " with the applied edits")
                .orElse("the pull request");
    }

    private MergeStep upToDate(Supplier<MergeStep> next) {
        return rules().outdated().get() ? update() : next.get();
    }

    private MergeStep update() {
        return steps.ask(
                onPull(Action.UPDATE_BRANCH),
                reply -> reply instanceof Reply.Denied(var why)
                        ? blocked(
                                Actor.PLATFORM,
                                pull() + " is behind the base branch, and " + why + ". Run `"
                                        + seen.commands().update() + "` on its branch; do not rebase it")
                        : waiting("its branch is being brought up to date"));
    }

    private MergeStep askForge() {
        boolean settled = seen.waited().compareTo(SETTLING) >= 0;
        return steps.take(onPull(new MergeStep.SetGreen("Applied")))
                .then(() -> settled && rules().stillRefused().get()
                        ? held(rules().unmet().get().orElseThrow())
                        : steps.ask(onPull(Action.MERGE), reply -> switch (reply) {
                            case Reply.Done done -> DONE;
                            case Reply.Moved moved -> waiting("its head has moved");
                            case Reply.NotYet(var why) -> waiting(why);
                            case Reply.NoRebase any -> extra.isEmpty() ? alone() : pushExtra();
                            case Reply.Denied(var why) -> settled ? refused(why) : waiting(why);
                        }));
    }

    /** Gitea hides the rule on outdated branches from a writer's token. */
    private MergeStep refused(String why) {
        return rules().unmet()
                .get()
                .map(this::held)
                .orElseGet(() -> rules().behind().get() ? update() : notMerged(Actor.PLATFORM, why));
    }

    private MergeStep held(Hold unmet) {
        if (unmet.next() == Actor.APPROVERS) {
            return steps.takeIf(extra.isPresent(), onPull(Action.REQUEST_REVIEWS))
                    .end(blocked(Actor.APPROVERS, "approve " + pull() + " on the forge, because " + unmet.because()));
        }
        return unmet.next() == Actor.HOLDPOINT ? waiting(unmet.because()) : notMerged(unmet.next(), unmet.because());
    }

    private MergeStep askPerson(String because) {
        return steps.take(new MergeStep.SetGreen("Applied; merge it now"))
                .end(blocked(
                        Actor.REQUESTER,
                        "the pull request has other edits too, which Holdpoint does not merge" + because
                                + ". Merge it now"));
    }

    private MergeStep push(Function<String, MergeStep> denied) {
        return steps.ask(Action.PUSH, reply -> reply instanceof Reply.Denied(var why) ? denied.apply(why) : DONE);
    }

    private MergeStep mayNotPush(String why) {
        return blocked(
                Actor.PLATFORM,
                why + "; give its account that right, or have an administrator run `"
                        + seen.commands().merge() + "` on the base branch");
    }

    private MergeStep waiting(String why) {
        if (seen.waited().compareTo(LONGEST_CHECKS) > 0) {
            return notMerged(Actor.PLATFORM, why);
        }
        return new MergeStep.Wait(
                new Hold("applied; waiting for the forge to merge " + pull() + ": " + why, Actor.HOLDPOINT, cause()),
                Duration.ofMillis(
                        Math.clamp(seen.waited().toMillis() / 8, SHORTEST_DELAY.toMillis(), LONGEST_DELAY.toMillis())));
    }

    private MergeStep notMerged(Actor actor, String why) {
        return blocked(
                actor, "the forge does not merge " + pull() + ": " + why + ". Correct that, or merge it by hand");
    }

    private WaitCause cause() {
        return WaitReason.MERGE.cause().at(extra.map(Extra.Open::url));
    }

    private MergeStep blocked(Actor actor, String why) {
        return new MergeStep.Wait(
                new Hold("applied, but not merged, so the stack's other changes wait: " + why, actor, cause()),
                LONGEST_DELAY);
    }
}

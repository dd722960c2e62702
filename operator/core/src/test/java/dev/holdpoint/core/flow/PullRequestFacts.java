package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Origin;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot.Content;
import dev.holdpoint.core.flow.pullrequest.PlanCommand;
import dev.holdpoint.core.flow.pullrequest.PullRequestKind;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot.DraftMark;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the snapshots of the pull request flows from a transcript's facts. The value {@code unasked} fails a decision that reads it. */
record PullRequestFacts(Map<String, String> facts) {
    PullRequestSnapshot pullRequest() {
        return new PullRequestSnapshot(
                new PullRequestSnapshot.Change(
                        value("stage", FlowPhase.PLANNING),
                        text("withdrawal").map(WithdrawalReason::read),
                        is("partial"),
                        is("observed"),
                        is("uninvited"),
                        is("outdated"),
                        is("draft"),
                        value("marked", DraftMark.NOBODY),
                        is("followup")),
                kind(),
                !is("new"),
                pull(7, "pull"),
                new PullRequestSnapshot.Base(
                        "main",
                        is("tracked"),
                        lazyText("merge"),
                        is("recorded"),
                        lazy("unchanged"),
                        lazyText("review")),
                new PullRequestSnapshot.Others(
                        new LazyFact<>(() -> value("predecessor", PullRequestSnapshot.Predecessor.NONE)),
                        new LazyFact<>(() -> value("revision", PullRequestSnapshot.Revision.NONE)),
                        lazy("newer")),
                lazy("planned"),
                command());
    }

    private PullRequestSnapshot.Pull pull(long number, String state) {
        return new PullRequestSnapshot.Pull(
                number,
                value(state, PullState.OPEN),
                Optional.of("m1"),
                new LazyFact<>(() -> !is("pushed")),
                lazy("contained"));
    }

    private PullRequestKind kind() {
        return switch (text("kind").orElse("proposed")) {
            case "proposed" -> new PullRequestKind.Proposed(is("retriable"), is("triggered"));
            case "unapplied" -> new PullRequestKind.Unapplied();
            case "source" -> new PullRequestKind.Source(is("grouped"), value("parent", PullRequestKind.Parent.NONE));
            case "linked" -> new PullRequestKind.Linked(pull(3, "source"), lazy("emptied"));
            case "split" ->
                new PullRequestKind.Split(lazy("started"), new LazyFact<>(() -> reasons("members")), lazyText("ref"));
            default -> throw new IllegalArgumentException("kind in " + facts);
        };
    }

    IntakeSnapshot intake() {
        Origin origin = switch (text("origin").orElse("author")) {
            case "author" -> new Origin.Author();
            case "change" -> new Origin.Change();
            case "settings" -> new Origin.SettingsDraft();
            case "retry" -> new Origin.Retry();
            case "split" -> new Origin.Split(new LazyFact<>(() -> !is("cancelled")));
            case "operator" ->
                new Origin.Unplanned(true, new LazyFact<>(() -> value("unapplied", IntakeSnapshot.Unapplied.NONE)));
            default -> throw new IllegalArgumentException("origin in " + facts);
        };
        return new IntakeSnapshot(
                value("pull", PullState.OPEN),
                origin,
                is("draft"),
                new LazyFact<>(this::edits),
                new LazyFact<>(() -> text("latest")
                        .map(it -> new IntakeSnapshot.Latest(
                                is("grouped"),
                                !is("pushed"),
                                it.equals("applying"),
                                it.equals("ended"),
                                reasons("withdrawal"),
                                value("drafts", IntakeSnapshot.Drafts.NONE)))),
                command());
    }

    private Edits edits() {
        return switch (text("edits").orElse("stacks")) {
            case "stacks" ->
                new Edits.Stacks(
                        is("grouped") ? 2 : 1,
                        is("grouped"),
                        new LazyFact<>(() -> !is("pushers")),
                        lazyText("limit"),
                        lazyText("forbidden"));
            case "unreadable" -> new Edits.Unreadable("unrelated");
            case "takenback" -> new Edits.TakenBack();
            case "other" -> new Edits.OtherStack("dns");
            case "settings" ->
                new Edits.Settings(
                        value("effect", Edits.Settings.Effect.AT_ONCE),
                        is("signed"),
                        is("fork"),
                        is("observing"),
                        lazy("outdated"),
                        lazy("unreviewed"),
                        lazy("unchecked"));
            case "removed" -> new Edits.RemovedRoot();
            case "root" -> new Edits.NewRoot();
            case "none" -> new Edits.NoStack(is("history"), is("review"));
            default -> throw new IllegalArgumentException("edits in " + facts);
        };
    }

    MergeSnapshot merge() {
        MergeSnapshot.Rules rules = new MergeSnapshot.Rules(
                lazy("behind"),
                lazy("outdated"),
                lazy("reviewed"),
                lazy("refused"),
                new LazyFact<>(() -> text("unmet")
                        .map(why -> new Hold(why, value("actor", Actor.HOLDPOINT), WaitReason.BRANCH_RULES))));
        return new MergeSnapshot(
                value("method", MergeSnapshot.Method.PULL_REQUEST),
                Duration.ofSeconds(Long.parseLong(text("waited").orElse("0"))),
                is("unchanged"),
                new LazyFact<>(() -> value("pull", PullState.OPEN)),
                new LazyFact<>(() -> is("pushed")
                        ? new Content.Unapplied()
                        : is("mixed") ? new Content.Mixed(!is("unplanned"), text("person")) : new Content.Applied()),
                rules,
                new LazyFact<>(() -> text("url")
                        .<MergeSnapshot.Extra>map(url -> new MergeSnapshot.Extra.Open(url, rules))
                        .orElseGet(() -> value("extra", MergeSnapshot.Extra.Missing.NO_BRANCH))),
                new MergeSnapshot.Commands("git merge c1", "git merge b1"));
    }

    /** The facts {@code denied}, {@code norebase}, {@code moved} and {@code later} name the step that gets this reply. */
    Reply reply(String step) {
        if (step.equals(facts.get("denied"))) {
            return new Reply.Denied("not allowed");
        }
        if (step.equals(facts.get("norebase"))) {
            return new Reply.NoRebase();
        }
        return step.equals(facts.get("moved"))
                ? Reply.MOVED
                : step.equals(facts.get("later")) ? new Reply.NotYet("still checking") : Reply.DONE;
    }

    private LazyFact<Optional<PlanCommand>> command() {
        return new LazyFact<>(() -> text("command")
                .map(it -> new PlanCommand(
                        it.equals("commit"), it.equals("replace"), it.equals("target"), it.equals("outdated"))));
    }

    private List<WithdrawalReason> reasons(String name) {
        return text(name).map(WithdrawalReason::read).stream().toList();
    }

    private Optional<String> text(String name) {
        assertThat(facts.get(name)).as("the expensive fact %s", name).isNotEqualTo("unasked");
        return Optional.ofNullable(facts.get(name)).filter(value -> !value.equals("no"));
    }

    private boolean is(String name) {
        return text(name).isPresent();
    }

    private <E extends Enum<E>> E value(String name, E usual) {
        return text(name).map(it -> Enum.valueOf(usual.getDeclaringClass(), it)).orElse(usual);
    }

    private LazyFact<Boolean> lazy(String name) {
        return new LazyFact<>(() -> is(name));
    }

    private LazyFact<Optional<String>> lazyText(String name) {
        return new LazyFact<>(() -> text(name));
    }
}

package dev.holdpoint.e2e.forge;

import static dev.holdpoint.ports.forge.Forge.UnmetRule.Kind.CHANGES_REQUESTED;
import static dev.holdpoint.ports.forge.Forge.UnmetRule.Kind.CHECK_FAILED;
import static dev.holdpoint.ports.forge.Forge.UnmetRule.Kind.CHECK_MISSING;
import static dev.holdpoint.ports.forge.Forge.UnmetRule.Kind.CHECK_PENDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.forge.Forge.MergeResult;
import dev.holdpoint.ports.forge.Forge.Remark;
import dev.holdpoint.ports.forge.Forge.Renewal;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The part of the {@link Forge} port's contract from review to merge. Each test starts with Ada's open pull request. */
abstract class MergeContract extends OnForge {
    static final String BODY = "Why.\n\nHoldpoint-Change: agents/more";

    Forge operator;
    Forge attestor;
    WorkingCopy ada;
    String head;
    long number;

    MergeContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @BeforeEach
    void openPullRequest() throws IOException {
        operator = hosted.forge("operator");
        attestor = hosted.forge("attestor");
        ada = cloneAs("ada");
        ada.commit("main.tf", "locals {}\n").push("main");
        head = ada.commit("more.tf", "locals {\n  more = 1\n}\n").push("edit");
        number = hosted.open("ada", "edit", "More", "Why.");
    }

    Forge.PullRequest pull() {
        return attestor.get(number).orElseThrow();
    }

    void await(String what, BooleanSupplier condition) {
        Wait.until(what, Duration.ofSeconds(60), () -> {
            hosted.advance(Duration.ofSeconds(10));
            return condition.getAsBoolean();
        });
    }

    /** The unmet rules once the forge has finished its check. */
    List<UnmetRule> unmet() {
        AtomicReference<List<UnmetRule>> unmet = new AtomicReference<>();
        Wait.until("the forge has checked the pull request", Duration.ofSeconds(60), () -> {
            unmet.set(attestor.unmetRules(pull()));
            return unmet.get().stream().noneMatch(rule -> rule.text().contains("still checking"));
        });
        return unmet.get();
    }

    MergeResult merge() {
        AtomicReference<MergeResult> result = new AtomicReference<>();
        Wait.until("the forge has answered the merge", Duration.ofSeconds(60), () -> {
            result.set(operator.merge(pull(), head, "More", BODY, true));
            return !(result.get() instanceof MergeResult.NotYet);
        });
        return result.get();
    }

    void setOurStatus(State state) {
        operator.setStatus(head, new Forge.CommitStatus(state, "A status", pull().url()));
    }

    String onMain(String... log) {
        ada.git("fetch", "-q", "origin", "main");
        return ada.git(Stream.concat(Stream.of("log", "--topo-order", "FETCH_HEAD"), Stream.of(log))
                .toArray(String[]::new));
    }

    void pushToMain(String path, String content) throws IOException {
        cloneAs("operator").commit(path, content).push("main");
    }

    void pushEmptyCommit() throws IOException {
        WorkingCopy copy = cloneAs("operator").checkout("edit");
        copy.git("commit", "-q", "--allow-empty", "-m", "Preview");
        head = copy.push("edit");
        awaitPush(head);
    }

    private void awaitPush(String commit) {
        await("the pull request has the new head", () -> pull().headCommit().equals(commit));
        hosted.awaitRecorded(number, commit);
        unmet();
    }

    @Test
    void without_rules_only_a_draft_or_a_writers_request_for_changes_is_unmet() {
        hosted.check(head, "ci/optional", State.FAILURE);
        hosted.review("mallory", number, ReviewAction.REQUEST_CHANGES);
        assertThat(unmet()).isEmpty();

        hosted.review("carl", number, ReviewAction.REQUEST_CHANGES);
        hosted.review("dora", number, ReviewAction.REQUEST_CHANGES);
        hosted.review("carl", number, ReviewAction.COMMENT);
        operator.requestReviews(number, List.of(hosted.id("carl")), Renewal.NONE);
        hosted.setDraft(number, true);
        operator.edit(number, "Less", "Because.");
        assertThat(pull().title()).endsWith("Less");
        assertThat(pull().body()).isEqualTo("Because.");
        assertThat(unmet())
                .extracting(
                        UnmetRule::kind,
                        rule -> rule.text().split(",")[0],
                        rule -> rule.reviewer().map(UnmetRule.Reviewer::account))
                .containsExactlyInAnyOrder(
                        tuple(CHANGES_REQUESTED, "carl requested changes", Optional.of(hosted.id("carl"))),
                        tuple(CHANGES_REQUESTED, "dora requested changes", Optional.of(hosted.id("dora"))),
                        tuple(UnmetRule.Kind.DRAFT, "the pull request is a draft", Optional.empty()));

        hosted.review("carl", number, ReviewAction.APPROVE);
        hosted.retractRejection("dora", number);
        hosted.setDraft(number, false);
        assertThat(unmet()).isEmpty();
        assertThat(pull().title()).isEqualTo("Less");
        assertThat(operator.mergeQueue("main")).isEmpty();
    }

    @Test
    void a_required_check_must_pass_and_our_own_status_never_counts() {
        hosted.protect(new Protection(List.of("ci/test"), 0, false, false, false));
        assertThat(unmet()).singleElement().satisfies(rule -> {
            assertThat(rule.kind()).isEqualTo(hosted.type() == ForgeType.GitLab ? CHECK_PENDING : CHECK_MISSING);
            assertThat(rule.text()).contains("\"ci/test\"");
        });
        hosted.check(head, "ci/test", State.PENDING);
        assertThat(unmet()).extracting(UnmetRule::kind).containsExactly(CHECK_PENDING);

        hosted.check(head, "ci/test", State.FAILURE);
        setOurStatus(State.SUCCESS);
        assertThat(unmet()).containsExactly(new UnmetRule(CHECK_FAILED, "the required check \"ci/test\" failed"));
        assertThat(merge())
                .isInstanceOfSatisfying(
                        MergeResult.Refused.class, it -> assertThat(it.why()).containsPattern("check|pipeline"));

        hosted.check(head, "ci/test", State.SUCCESS);
        hosted.check(head, "ci/optional", State.FAILURE);
        for (State ours : List.of(State.FAILURE, State.PENDING)) {
            setOurStatus(ours);
            assertThat(unmet()).isEmpty();
            assertThat(operator.merge(pull(), head, "More", BODY, true)).isNotInstanceOf(MergeResult.Merged.class);
        }
        setOurStatus(State.SUCCESS);
        assertThat(merge()).isEqualTo(new MergeResult.Merged(onMain("-1", "--format=%H")));
        assertThat(onMain("-1", "--format=%P")).endsWith(" " + head);
        assertThat(onMain("-1", "--format=%B")).matches("More \\([#!]1\\)\n\n" + BODY);
    }

    @Test
    void required_reviews_survive_an_empty_commit_but_no_edit_and_the_merge_squashes() throws IOException {
        hosted.protect(new Protection(List.of(), 2, true, true, true));
        hosted.review("carl", number, ReviewAction.APPROVE);
        hosted.review("mallory", number, ReviewAction.APPROVE);
        setOurStatus(State.SUCCESS);
        assertThat(unmet())
                .containsExactly(new UnmetRule(
                        UnmetRule.Kind.REVIEWS, "the base branch requires 2 approving reviews and has 1"));
        assertThat(merge()).as("although the operator may push").isInstanceOf(MergeResult.Refused.class);

        head = ada.commit("again.tf", "").push("edit");
        await(
                "the approval is dismissed",
                () -> attestor.unmetRules(pull()).toString().contains("has 0"));
        hosted.review("carl", number, ReviewAction.APPROVE);
        hosted.review("dora", number, ReviewAction.APPROVE);
        String reviewed = head;
        pushEmptyCommit();
        assertThat(unmet()).isEmpty();
        assertThat(operator.hasRequiredReviews(pull(), Set.of(head, reviewed), Set.of()))
                .as("GitHub moves the reviews to the new head, which leaves their commit in doubt")
                .isEqualTo(hosted.type() != ForgeType.GitHub);

        setOurStatus(State.SUCCESS);
        MergeResult merged = merge();
        assertThat(merged)
                .isEqualTo(new MergeResult.Merged(onMain("-1", "--format=%H")))
                .isEqualTo(merge());
        assertThat(hosted.page(number).state()).isEqualTo(PullRequestState.Merged);
        assertThat(onMain("--no-merges", "--format=%an %s")).matches("ada More \\([#!]1\\)\nada Edit main.tf");
        assertThat(onMain("-1", "--no-merges", "--format=%(trailers)")).contains("Holdpoint-Change: agents/more");
        assertThat(ada.git("ls-remote", "origin", "refs/heads/edit")).startsWith(head);
    }

    @Test
    void required_reviews_are_given_only_by_other_writers_on_the_named_commits() throws IOException {
        hosted.review("carl", number, ReviewAction.APPROVE);
        assertThat(operator.hasRequiredReviews(pull(), Set.of(head), Set.of()))
                .as("none is required")
                .isFalse();
        hosted.protect(new Protection(List.of(), 1, false, false, false));
        assertThat(operator.hasRequiredReviews(pull(), Set.of(head), Set.of())).isTrue();
        assertThat(operator.hasRequiredReviews(pull(), Set.of(head), Set.of(hosted.id("carl"))))
                .as("approved by a pusher")
                .isFalse();
        hosted.review("dora", number, ReviewAction.REQUEST_CHANGES);
        assertThat(operator.hasRequiredReviews(pull(), Set.of(head), Set.of())).isFalse();
        hosted.retractRejection("dora", number);

        head = ada.commit("again.tf", "").push("edit");
        awaitPush(head);
        hosted.review("mallory", number, ReviewAction.APPROVE);
        hosted.review("operator", number, ReviewAction.APPROVE);
        assertThat(operator.hasRequiredReviews(pull(), Set.of(head), Set.of())).isFalse();
    }

    @Test
    void a_merge_of_the_base_cures_an_outdated_branch() throws IOException {
        hosted.protect(new Protection(List.of(), 0, false, false, true));
        hosted.requireUpToDate();
        String main = cloneAs("operator").commit("other.tf", "").push("main");
        hosted.awaitOutdated(number);
        setOurStatus(State.SUCCESS);
        assertThat(unmet())
                .as("Gitea hides the rule from a writer")
                .isEqualTo(hosted.type() == ForgeType.Gitea ? List.of() : List.of(UnmetRule.OUTDATED));
        assertThat(merge()).isInstanceOf(MergeResult.Refused.class);
        assertThat(onMain("-1", "--format=%H")).isEqualTo(main);

        hosted.updateBranch("ada", number);
        head = pull().headCommit();
        setOurStatus(State.SUCCESS);
        await("the merge", () -> merge() instanceof MergeResult.Merged);
    }

    @Test
    void an_unverified_commit_is_for_its_author_or_for_an_administrator_to_fix() {
        hosted.protect(new Protection(List.of(), 0, false, false, false));
        assertThat(attestor.unmetSignatures(pull(), false, any -> false)).isEmpty();
        hosted.requireSignedCommits();
        boolean declared = hosted.type() != ForgeType.GitHub;
        assertThat(attestor.unmetSignatures(pull(), declared, any -> false))
                .singleElement()
                .satisfies(rule -> {
                    assertThat(rule.kind()).isEqualTo(UnmetRule.Kind.MERGE_REFUSED);
                    assertThat(rule.text()).contains(head.substring(0, 8), "sign the branch's commits");
                });
        assertThat(attestor.unmetSignatures(pull(), declared, head::equals))
                .extracting(UnmetRule::kind)
                .containsExactly(UnmetRule.Kind.SETTINGS);
        if (hosted.type() == ForgeType.GitLab) {
            assertThatThrownBy(() -> ada.commit("again.tf", "").push("edit")).hasMessageContaining("must be signed");
        } else {
            setOurStatus(State.SUCCESS);
            assertThat(merge())
                    .isInstanceOfSatisfying(
                            MergeResult.Refused.class,
                            it -> assertThat(it.why()).contains("sign"));
        }
    }

    @Test
    void a_moved_head_a_conflict_or_a_closed_pull_request_is_not_merged() throws IOException {
        Forge.PullRequest approved = pull();
        String moved = ada.commit("again.tf", "").push("edit");
        assertThat(operator.merge(approved, head, "More", BODY, true)).isEqualTo(new MergeResult.HeadMoved());
        assertThat(attestor.unmetRules(approved)).extracting(UnmetRule::kind).contains(UnmetRule.Kind.UNKNOWN);

        head = moved;
        pushToMain("more.tf", "other\n");
        UnmetRule conflict =
                new UnmetRule(UnmetRule.Kind.MERGE_REFUSED, "the pull request conflicts with the base branch");
        await("the conflict is found", () -> attestor.unmetRules(pull()).contains(conflict));
        await(
                "the merge is refused",
                () -> operator.merge(pull(), head, "More", BODY, true) instanceof MergeResult.Refused);

        hosted.closePullRequest("ada", number);
        assertThat(merge()).isEqualTo(new MergeResult.Refused("the pull request is closed"));
        assertThat(onMain("--format=%s")).isEqualTo("Edit more.tf\nEdit main.tf");
    }

    @Test
    void a_protected_branch_refuses_pushes_and_our_own_refs_do_not() throws IOException {
        hosted.protect(new Protection(List.of(), 0, false, false, false));
        WorkingCopy ours = cloneAs("operator").commit("ours.tf", "");
        assertThatThrownBy(() -> ours.push("main")).hasMessageContaining("protected");
        ours.push("holdpoint/_pr/agents/more");
        ours.git("push", "-q", "origin", "HEAD:refs/holdpoint/agents/more");
        assertThat(cloneAs("ben").checkout("refs/holdpoint/agents/more").head()).isEqualTo(ours.head());

        hosted.protect(new Protection(List.of(), 0, false, false, true));
        assertThatThrownBy(() -> ada.push("main")).hasMessageContaining("protected");
        assertThat(ours.push("main")).isEqualTo(onMain("-1", "--format=%H"));
    }

    @Test
    void each_push_after_the_opening_is_listed_once_with_its_commits() throws IOException {
        pushEmptyCommit();
        pushToMain("other.tf", "");
        hosted.updateBranch("carl", number);
        String updated = pull().headCommit();
        String pushed = cloneAs("ben")
                .checkout("edit")
                .commit("one.tf", "")
                .commit("two.tf", "")
                .push("edit");
        awaitPush(pushed);

        assertThat(operator.pushes(pull()))
                .filteredOn(push -> push.account() != hosted.id("ada"))
                .containsExactlyInAnyOrder(
                        new Forge.Push(hosted.id("carl"), head, updated),
                        new Forge.Push(hosted.id("ben"), updated, pushed));
        assertThat(operator.pushers(pull())).contains(hosted.id("ada"));
    }

    @Test
    void remarks_are_other_peoples_texts_in_order() {
        operator.writeComment(number, Optional.empty(), "Ours.");
        hosted.requestChanges("carl", number, "Not like this.", "more.tf", 2, "Use 2.");
        hosted.approve("dora", number, "Fine.");
        hosted.comment("mallory", number, "Hello.");

        boolean verdicts = hosted.type() != ForgeType.GitLab;
        assertThat(operator.remarks(number))
                .extracting(
                        Remark::author,
                        Remark::kind,
                        it -> it.path().orElse("") + ":" + it.line().orElse(0),
                        Remark::text)
                .containsExactly(
                        tuple(
                                hosted.id("carl"),
                                verdicts ? Remark.Kind.REQUEST_CHANGES : Remark.Kind.COMMENT,
                                ":0",
                                "Not like this."),
                        tuple(hosted.id("carl"), Remark.Kind.COMMENT, "more.tf:2", "Use 2."),
                        tuple(hosted.id("dora"), verdicts ? Remark.Kind.APPROVAL : Remark.Kind.COMMENT, ":0", "Fine."),
                        tuple(hosted.id("mallory"), Remark.Kind.COMMENT, ":0", "Hello."));
    }

    @Test
    void a_bots_pull_request_is_marked_where_the_forge_tells() {
        ada.push("update");
        long bots = hosted.open(HostedRepository.BOT, "update", "Update", "");
        assertThat(attestor.get(bots).orElseThrow().authorIsBot())
                .isEqualTo(hosted.features().contains(HostedRepository.Feature.MARKS_BOTS));
        assertThat(pull().authorIsBot()).isFalse();
    }
}

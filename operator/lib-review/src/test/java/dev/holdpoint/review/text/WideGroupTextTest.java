package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Counts;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comment for many stacks, within GitHub's limit. */
class WideGroupTextTest {
    private static final String COMMIT = "c".repeat(40);
    private static final String ROUTINE = review("14-scale-service");
    private static final String EXPOSED = review("13-sg-open-world");
    private static final String UNCHANGED = review("02-noop");

    private static String review(String plan) {
        return GroupTextTest.section("unnamed", plan, GroupMember.Progress.UNAPPROVED)
                .review()
                .orElseThrow()
                .replace(Review.noteLine(Remarks.severalStacks(3)), "");
    }

    /** @param review empty for a stack that waits for permission */
    private static GroupText.Section section(int number, String review) {
        String stack = "payments-eu-west-%03d".formatted(number);
        String name = "pr-7-1-" + stack + "-3fa1c2d0";
        InfrastructureChange change =
                PullRequestTextTest.change(stack, review.isEmpty() ? Phase.Planning : Phase.AwaitingApproval);
        change.getMetadata().setName(name);
        change.getSpec().source.pullRequest = new PullRequestSource();
        change.getSpec().source.pullRequest.sequence = 1;
        change.getSpec().source.pullRequest.number = 7L;
        GroupMember member = new GroupMember(
                stack,
                review.isEmpty() ? GroupMember.Progress.PLANNING : GroupMember.Progress.UNAPPROVED,
                Set.of(),
                Optional.empty(),
                false,
                Optional.empty());
        ChangeStatus status = change.getStatus();
        if (review.isEmpty()) {
            askPermission(status, "%040d".formatted(number));
            return new GroupText.Section(
                    member, Optional.of(change), "", Optional.empty(), "", "+run it\n", Optional.empty());
        }
        status.tier = review.equals(EXPOSED) ? TierName.High : TierName.Normal;
        status.summary = "+0 ~1 -0";
        status.plan = new PlanStatus();
        status.plan.digest = "a".repeat(64);
        status.plan.counts = new Counts();
        Sha256 any = Sha256.parse(status.plan.digest);
        ApprovalStatement round = new ApprovalStatement(
                new ApprovalStatement.Subject("agents", name, "uid", "repo", stack, COMMIT),
                1,
                Tier.NORMAL,
                new ApprovalStatement.Pins(any, any, any, any, any),
                new ApprovalStatement.State.None(),
                new ApprovalStatement.Actions(0, 1, 0, 0, 0),
                Instant.EPOCH,
                0);
        return new GroupText.Section(
                member,
                Optional.of(change),
                "",
                Optional.of(review.replace("unnamed", stack)),
                "https://github.com/example/infrastructure/blob/" + COMMIT + "/.holdpoint/changes/holdpoint-agents/"
                        + name + "/REVIEW.md",
                "",
                Optional.of(new CombinedStatement.Section(round, COMMIT)));
    }

    private static void askPermission(ChangeStatus status, String commit) {
        status.branch = new BranchStatus();
        status.branch.changeCommit = commit;
        status.permission = new PermissionStatus();
        status.permission.commit = commit;
        status.permission.capabilities = List.of();
        status.permission.eligible = List.of("ada");
        status.permission.byComment = !commit.endsWith("000");
    }

    private static String comment(int stacks, IntFunction<String> review) {
        String comment = new GroupText(
                        GroupText.marker(0),
                        0,
                        COMMIT,
                        IntStream.range(0, stacks)
                                .mapToObj(i -> section(i, review.apply(i)))
                                .toList())
                .comment(Review.LIMIT);
        assertThat(comment).hasSizeLessThanOrEqualTo(Review.LIMIT).doesNotContain("is cut", "too long");
        return comment;
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 100})
    void alike_stacks_share_a_row_and_a_diff_and_one_short_command_approves_all(int stacks) {
        assertThat(comment(stacks, i -> i == 20 ? EXPOSED : i < 10 ? UNCHANGED : ROUTINE))
                .containsSubsequence(
                        "| high |",
                        "and 7 more",
                        "| No changes |",
                        "<details>",
                        "whole Internet",
                        "## " + (stacks - 11) + " stacks with the same changes",
                        "Production.",
                        "holdpoint approve 7 --plan ")
                .containsOnlyOnce("+     desired_count")
                .containsOnlyOnce("holdpoint approve")
                .containsOnlyOnce("`payments-eu-west-005`");
    }

    @Test
    void a_stack_without_changes_keeps_a_note_of_its_own() {
        String noted = GroupTextTest.section("unnamed", "02-noop", GroupMember.Progress.UNAPPROVED, "Only here")
                .review()
                .orElseThrow();
        assertThat(comment(3, List.of(ROUTINE, UNCHANGED, noted)::get))
                .containsOnlyOnce("`payments-eu-west-001`")
                .containsSubsequence("## Stack `payments-eu-west-002`", "Only here");
    }

    @Test
    void different_plans_are_shown_whole_by_risk_and_all_are_linked() {
        String comment =
                comment(PlanGroup.MAX_STACKS, i -> i == 127 ? EXPOSED : ROUTINE.replace("desired_count", "count" + i));
        assertThat(comment).containsSubsequence("has no room for", "whole Internet", "count20", "holdpoint approve 7");
        assertThat(comment.lines().filter(it -> it.contains("[REVIEW.md]("))).hasSize(PlanGroup.MAX_STACKS);
    }

    @Test
    void one_comment_allows_all_stacks_that_need_no_tag() {
        assertThat(comment(PlanGroup.MAX_STACKS, i -> ""))
                .containsOnlyOnce("+run it")
                .containsOnlyOnce("/holdpoint allow")
                .containsPattern("/holdpoint allow( [0-9]{40}){127}\n")
                .containsSubsequence("need a signed tag", "--commit " + "0".repeat(40), "<details>");
    }

    @Test
    void a_full_comment_still_has_a_command_for_some_stacks_that_wait_for_permission() {
        assertThat(comment(PlanGroup.MAX_STACKS, i -> i >= 80 ? "" : ROUTINE.replace("desired_count", "count" + i)))
                .containsPattern("/holdpoint allow( [0-9]{40})+\n");
    }
}

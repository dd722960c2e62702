package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.GroupMember.Progress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupTextTest {
    private static final String ROUTINE = "14-scale-service";
    private static final String EXPOSED = "13-sg-open-world";

    static GroupText.Section section(String stack, String plan, Progress progress, String... remarks) {
        Subject subject =
                new Subject("agents", stack, 1, "More", "Busy week.", "claude (agent)", "holdpoint/agents/" + stack);
        ReviewModel it = Corpus.model(Corpus.bytes(plan + ".json"), Optional.of(subject));
        List<String> all = Stream.concat(Stream.of(Remarks.severalStacks(3), Roster.SOLO), Stream.of(remarks))
                .toList();
        String review = Review.of(new ReviewModel(
                it.seen(),
                it.verdict(),
                it.quorum(),
                it.standing(),
                it.redactor(),
                it.subject(),
                "Stack " + stack + " (production).",
                all,
                true,
                false,
                false));
        InfrastructureChange change = PullRequestTextTest.change(
                stack, progress == Progress.APPLIED ? Phase.Applied : Phase.AwaitingApproval);
        change.getMetadata().setName(stack);
        change.getStatus().tier = plan.equals(EXPOSED) ? TierName.High : TierName.Normal;
        change.getStatus().plan = new PlanStatus();
        change.getStatus().plan.digest = "a".repeat(64);
        return new GroupText.Section(
                new GroupMember(stack, progress, Set.of(), Optional.empty(), false, Optional.empty()),
                Optional.of(change),
                "",
                Optional.of(review),
                "https://git.example/" + stack,
                "",
                Optional.empty());
    }

    private static GroupText group(GroupText.Section... sections) {
        return new GroupText(GroupText.marker(0), 0, "c".repeat(40), List.of(sections));
    }

    @Test
    void stacks_with_the_same_diff_share_it_and_the_riskiest_stack_comes_first() {
        String comment = group(
                        section("app", ROUTINE, Progress.UNAPPROVED),
                        section("dns", ROUTINE, Progress.UNAPPROVED, "Only here"),
                        section("net", EXPOSED, Progress.UNAPPROVED))
                .comment(Review.LIMIT);

        assertThat(comment)
                .containsSubsequence(
                        "[REVIEW.md](https://git.example/app)",
                        "## Stack `net`",
                        "Production. Change `agents/net`",
                        "whole Internet",
                        "## Stacks `app`, `dns`",
                        "+     desired_count",
                        "For `dns`:",
                        "Only here",
                        "### How to approve",
                        "holdpoint approve agents/app",
                        "holdpoint approve agents/net")
                .doesNotContain("Each of the others", "Stack net");
        assertThat(List.of(
                        "+     desired_count",
                        "One person must",
                        "### Notes",
                        "How to approve",
                        "Busy week.",
                        "no second person"))
                .allSatisfy(text -> assertThat(comment).containsOnlyOnce(text));
    }

    @Test
    void approved_stacks_list_the_unmet_branch_rules_once_and_ask_for_no_approval() {
        GroupText text = group(
                section("app", ROUTINE, Progress.DELAYED),
                section("dns", ROUTINE, Progress.DELAYED),
                section("net", EXPOSED, Progress.DELAYED));
        text.sections()
                .forEach(it -> it.change().orElseThrow().getStatus().message =
                        "approved, and waiting for the branch rules: the check lint failed");

        assertThat(text.summary()).isEqualTo("Approved, waiting for the branch rules");
        assertThat(text.comment(Review.LIMIT))
                .containsSubsequence("\n- the check lint failed\n", "| Stack |")
                .containsOnlyOnce("the check lint")
                .doesNotContain("How to approve", "Waiting for approval");
    }

    @Test
    void applied_stacks_fold_their_plans_and_not_what_a_person_must_do() {
        GroupText text = group(section("app", ROUTINE, Progress.APPLIED), section("dns", ROUTINE, Progress.APPLIED));
        text.sections().stream()
                .map(it -> it.change().orElseThrow().getStatus())
                .forEach(status -> {
                    status.nextActor = "requester";
                    status.message = "applied; resolve the conflict";
                });

        assertThat(text.comment(Review.LIMIT))
                .containsSubsequence(
                        "**Applied, not merged** · 2 stacks",
                        "resolve the conflict",
                        "as it was reviewed",
                        "+     desired_count")
                .containsOnlyOnce("resolve the conflict");
    }

    @Test
    void a_long_plan_is_cut_and_leaves_room_for_the_others_and_the_closing_line() {
        String comment = group(
                        section("app", "01-create-empty-state", Progress.UNAPPROVED),
                        section("dns", ROUTINE, Progress.UNAPPROVED),
                        section("net", EXPOSED, Progress.UNAPPROVED))
                .comment(9_000);

        assertThat(comment)
                .hasSizeLessThanOrEqualTo(9_000)
                .containsOnlyOnce("This section is cut")
                .contains("whole Internet", "+     desired_count", "holdpoint approve agents/app", "no second person");
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The comment and the commands of a pull request with several stacks, on the fake GitHub. */
class GitHubGroupCommentTest extends OnSeveralStacks {

    GitHubGroupCommentTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void one_comment_allows_the_stacks_of_its_author_and_a_stack_that_is_left_out_is_named() throws Exception {
        install(false, true, settings -> {
            if (settings instanceof ApproverRoster roster) {
                roster.getSpec().people.stream()
                        .filter(person -> person.name.equals("carl"))
                        .forEach(carl -> carl.stacks = List.of("app", "dns"));
            }
        });
        cloneAs("ada").commit("legacy/main.tf", CALL).push("main");
        stacks.addStack("legacy", stack -> {});
        request(
                "tags",
                inline(module("platform", "10.0.0.0/24")
                        + "locals { key = try(file(uuidv5(\"url\", \"KEY\")), 0) }\n"));
        Pattern all = Pattern.compile("/holdpoint allow( [0-9a-f]{40}){3}");
        stacks.workUntil(
                "the request",
                () -> all.matcher(hosted.comments(number).toString()).find()
                        && parent().message.contains("3 stacks wait for permission"));
        String command = all.matcher(hosted.comments(number).getFirst())
                .results()
                .findFirst()
                .orElseThrow()
                .group();

        hosted.comment("carl", number, command);
        stacks.workUntil("the reply", () -> hosted.comments(number).size() == 3);
        assertThat(hosted.comments(number).getLast())
                .contains("`app`, `dns` will be planned", "Still waiting for permission: `network`");
        assertThat(status(1, "network").pullRequest.allowedBy).isNull();

        hosted.comment("ada", number, command);
        awaitReviews(branch(), 1, STACKS);
        assertThat(STACKS).map(it -> status(1, it).permission.allowedBy).containsExactly("carl", "carl", "ada");
        assertThat(hosted.comments(number).getFirst()).containsSubsequence("> Not planned for `legacy`", "| Stack |");
        stacks.workUntil("the agent's status", () -> parent().message.contains("Not planned for legacy"));
    }

    @Test
    void a_stack_whose_plan_changes_nothing_takes_one_line() throws Exception {
        install(false, settings -> {});
        open(BRANCH, "output \"subnet\" {\n  value = \"10.0.0.0/24\"\n}\n");
        awaitReviews(BRANCH, 1, STACKS);
        assertThat(hosted.comments(number).getFirst())
                .contains("## Stack `network`", "| No changes |")
                .containsOnlyOnce("`dns`");
    }
}

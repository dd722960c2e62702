package dev.holdpoint.cli.show;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.review.derive.PreviewOrigin;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ShowCommandTest {
    private Path operator;
    private Path ci;
    private String first;

    @BeforeEach
    void a_pull_request(@TempDir Path folder) throws IOException {
        operator = folder.resolve("operator");
        ci = folder.resolve("ci");
        git(folder, "init", "-q", "-b", "main", "operator");
        commit(operator, "main.tf", "base");
        git(folder, "clone", "-q", "operator", "ci");
        first = commit(ci, "main.tf", "first");
    }

    private static String git(Path clone, String... words) {
        return Processes.must(
                        clone,
                        Stream.concat(Stream.of("git", "-c", "user.name=o", "-c", "user.email=o@o"), Stream.of(words))
                                .toArray(String[]::new))
                .strip();
    }

    private static String commit(Path clone, String file, String text) throws IOException {
        Files.writeString(clone.resolve(file), text);
        git(clone, "add", "-A");
        git(clone, "commit", "-qm", text);
        return git(clone, "rev-parse", "HEAD");
    }

    /** Each file has its own name and the change's as its text. */
    private void publish(String name, String stack, String source, String... files) {
        ChangeId change = ChangeResolver.byName(name);
        git(operator, "checkout", "-qb", RefNames.branch(change));
        try {
            Path folder = Files.createDirectories(operator.resolve(change.folder()));
            Files.writeString(folder.resolve("REVIEW.md"), "## Review\033\n```diff\n+ short\n```\n");
            for (String file : files) {
                Files.writeString(folder.resolve(file), file + " of " + name);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        git(operator, "add", "-A");
        git(operator, "commit", "-qm", "Review\n\n" + new PreviewOrigin(stack, source, "refs/heads/main").trailers());
        git(operator, "checkout", "-q", "main");
    }

    private String show(int exit, String words, Runnable... betweenPolls) {
        Iterator<Runnable> steps = List.of(betweenPolls).iterator();
        AtomicLong nanos = new AtomicLong();
        Cli said = Cli.run(
                new ShowCommand(new Poller.Time(nanos::get, slept -> {
                    nanos.addAndGet(slept.toNanos());
                    steps.next().run();
                })),
                Stream.concat(Stream.of("--clone", ci.toString()), Stream.of(words.split(" ")))
                        .toArray(String[]::new));
        assertThat(said.exit()).as(said.output()).isEqualTo(exit);
        return said.output();
    }

    @Test
    void it_prints_the_review_or_its_diff_and_says_how_to_get_the_plan() {
        publish("short", "prod", first);
        publish("long", "prod", first, "plan.diff");

        assertThat(show(Exit.DONE, "short")).startsWith("## Review\\u{1b}\n");
        assertThat(show(Exit.DONE, "short --diff")).isEqualTo("+ short\n");
        assertThat(show(Exit.DONE, "long --diff")).isEqualTo("plan.diff of long\n");
        assertThat(show(Exit.STALLED, "short --plan-json --wait")).contains("publishPlanJson: true");
    }

    @Test
    void it_waits_for_the_plan_of_the_checked_out_commit() throws IOException {
        String second = commit(ci, "main.tf", "second");

        assertThat(show(
                        Exit.DONE,
                        "7 --plan-json --wait",
                        () -> publish("pr-7-1-0000000a", "prod", first, "tfplan.json"),
                        () -> publish("pr-7-2-0000000b", "prod", second, "tfplan.json")))
                .contains("has no plan for 7", "is for commit " + first, "tfplan.json of pr-7-2-0000000b")
                .doesNotContain("tfplan.json of pr-7-1");
        assertThat(show(Exit.UNAVAILABLE, "7 --plan-json --wait --timeout 1 --commit " + first, () -> {}))
                .contains("not for " + first);
    }

    @Test
    void an_empty_commit_and_a_clean_merge_have_the_same_plan_but_an_edit_in_the_merge_does_not() throws IOException {
        publish("pr-7-1-0000000a", "prod", first, "tfplan.json");
        git(ci, "commit", "--allow-empty", "-qm", "Plan");
        commit(operator, "other.tf", "other");
        git(ci, "pull", "-q", "--no-rebase", "--no-edit");
        assertThat(show(Exit.DONE, "7 --plan-json")).isEqualTo("tfplan.json of pr-7-1-0000000a");

        Files.writeString(ci.resolve("other.tf"), "edited");
        git(ci, "commit", "-qa", "--amend", "--no-edit");
        assertThat(show(Exit.UNAVAILABLE, "7 --plan-json")).contains("is for commit " + first);
    }

    @Test
    void the_first_of_several_stacks_does_not_pass_for_all() {
        publish("pr-7-1-staging-0000000a", "staging", first, "tfplan.json");

        assertThat(show(Exit.BAD_INPUT, "7 --plan-json --wait")).contains("--stack");
        assertThat(show(
                        Exit.DONE,
                        "7 --plan-json --wait --stack prod",
                        () -> publish("pr-7-1-prod-0000000b", "prod", first, "tfplan.json")))
                .contains("tfplan.json of pr-7-1-prod");
    }

    @Test
    void a_wait_outlasts_a_remote_that_fails_for_a_moment() {
        assertThat(show(
                        Exit.DONE,
                        "7 --plan-json --wait",
                        () -> git(ci, "remote", "set-url", "origin", operator + "-away"),
                        () -> {
                            git(ci, "remote", "set-url", "origin", operator.toString());
                            publish("pr-7-1-0000000a", "prod", first, "tfplan.json");
                        }))
                .contains("tfplan.json of pr-7-1");
    }
}

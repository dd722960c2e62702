package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A pull request or a revision takes back edits that Holdpoint has merged, with the real engine on the fake GitHub. */
class TakenBackEditsTest extends OnSeveralStacks {
    private static final String A = OnAddedBlocks.block("alpha");
    private static final String B = OnAddedBlocks.block("beta");
    private static final String C = OnAddedBlocks.block("gamma");
    private static final List<String> DNS = List.of("dns");

    private WorkingCopy dora;

    TakenBackEditsTest() {
        super(GitHubRepository::withApps);
    }

    private void open(Consumer<WorkingCopy> edits) throws IOException {
        dora = cloneAs("dora");
        dora.git("config", "user.name", "dora");
        dora.git("config", "user.email", "dora@shop.example");
        dora.git("switch", "-qc", BRANCH);
        edits.accept(dora);
        dora.push(BRANCH);
        number = hosted.open("dora", BRANCH, "Add servers", "");
    }

    private void push(Consumer<WorkingCopy> edits) {
        dora.git("pull", "-q", "--ff-only", "origin", BRANCH);
        edits.accept(dora);
        dora.forcePush(BRANCH);
    }

    /** The pull request adds two files, and gets these edits while they are applied. */
    private void pushDuringTheApply(Consumer<WorkingCopy> edits) throws Exception {
        open(copy -> copy.commit("dns/a.tf", A).commit("dns/b.tf", B));
        awaitReviews(BRANCH, 1, DNS);
        stacks.duringApply = () -> push(edits);
        approve("carl");
        stacks.workUntil(
                "the merge", () -> status(1, "dns").outcome != null && status(1, "dns").outcome.merged != null);
        stacks.duringApply = () -> {};
    }

    private static void dropB(WorkingCopy copy) {
        copy.git("rm", "-q", "dns/b.tf");
        copy.git("commit", "-qm", "Drop b");
    }

    private Optional<State> headStatus() {
        return hosted.status(git("rev-parse", BRANCH));
    }

    /** Returns the comment with the commands. */
    private String awaitStop() throws Exception {
        stacks.workUntil("the head's status", () -> headStatus().isPresent());
        assertThat(headStatus()).contains(State.FAILURE);
        return hosted.comments(number).stream()
                .filter(it -> it.contains("git merge"))
                .findFirst()
                .orElseThrow();
    }

    private void paste(String comment) {
        Processes.must(dora.folder, "sh", "-ec", comment.replaceFirst("(?s).*?```sh\n(.*?)```.*", "$1"));
    }

    private void applyTheRemoval(int sequence, List<String> names) throws Exception {
        awaitReviews(BRANCH, sequence, names);
        approve("carl");
        approve("ben");
        awaitMerge();
        assertThat(hosted.comments(number)).noneMatch(it -> it.contains("git merge"));
    }

    @Test
    void a_file_that_is_removed_during_the_apply_stops_with_commands_that_plan_its_removal() throws Exception {
        install(false, ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of(), 0, false, true, false));
        pushDuringTheApply(TakenBackEditsTest::dropB);

        String comment = awaitStop();
        assertThat(comment).contains("`dns/b.tf`").doesNotContain("a.tf");
        assertThat(stacks.state("dns")).contains("beta");
        hosted.comment("dora", number, "/holdpoint plan");
        stacks.workUntil("the reply", () -> hosted.comments(number).getLast().contains("takes back applied edits"));

        paste(comment);
        applyTheRemoval(2, DNS);
        assertThat(git("ls-tree", "--name-only", "main:dns").lines()).containsExactly("a.tf", "main.tf");
        assertThat(stacks.state("dns")).contains("alpha").doesNotContain("beta");
    }

    @Test
    void neither_a_rewritten_branch_nor_a_merge_of_main_hides_the_removal() throws Exception {
        install(false, settings -> {});
        pushDuringTheApply(copy -> {
            copy.git("reset", "-q", "--hard", "origin/main");
            copy.commit("dns/a.tf", A).commit("dns/c.tf", C);
        });
        awaitStop();
        cloneAs("ada").commit("README.md", "Other work\n").push("main");
        push(copy -> copy.git("pull", "-q", "--no-rebase", "--no-edit", "origin", "main"));
        stacks.restart();

        paste(awaitStop());
        applyTheRemoval(2, DNS);
        assertThat(stacks.state("dns")).contains("alpha", "gamma").doesNotContain("beta");
        assertThat(git("show", "main:README.md")).isEqualTo("Other work");
    }

    @Test
    void a_push_that_only_adds_is_planned_as_usual() throws Exception {
        install(false, settings -> {});
        pushDuringTheApply(copy -> copy.commit("dns/c.tf", C));
        awaitReviews(BRANCH, 2, DNS);
        assertThat(stacks.changes(number, 2).get("dns").getSpec().source.pullRequest.paths)
                .containsExactly("dns/c.tf");
    }

    @Test
    void a_follow_up_does_not_apply_a_shared_edit_that_was_taken_back() throws Exception {
        install(false, settings -> {});
        String module = module("nobody", "10.0.0.0/24");
        String failing = """
                resource "terraform_data" "record" {
                  input = "wrong${substr(timestamp(), 0, 0)}"
                  lifecycle {
                    postcondition {
                      condition     = self.output == "right"
                      error_message = "The record is wrong."
                    }
                  }
                }
                """;
        open(copy -> copy.commit(MODULE, A + module + B).commit("network/record.tf", failing));
        awaitReviews(BRANCH, 1, STACKS);
        approve("carl");
        stacks.workUntil("the follow-up", () -> phases(2).containsValue(Phase.AwaitingApproval));
        assertThat(stacks.state("dns")).contains("beta");
        int applies = stacks.applies.size();

        push(copy ->
                copy.commit(MODULE, A + module).commit("network/record.tf", failing.replace("\"wrong", "\"right")));
        String comment = awaitStop();
        stacks.workUntil(
                "the follow-up's end", () -> phases(2).values().stream().allMatch(Phase.Withdrawn::equals));
        assertThat(stacks.changes(number, 3)).isEmpty();
        assertThat(stacks.applies).hasSize(applies);
        assertThat(headStatus()).contains(State.FAILURE);

        paste(comment);
        applyTheRemoval(3, STACKS);
        assertThat(STACKS)
                .allSatisfy(stack ->
                        assertThat(stacks.state(stack)).contains("alpha").doesNotContain("beta"));
    }

    @Test
    void a_revision_that_comes_too_late_to_stop_the_apply_is_refused() throws Exception {
        install(false, settings -> {});
        String fork = git("rev-parse", "main");
        request("both", files(fork, "a", "b"));
        stacks.workUntil("the review", () -> parent().phase == Phase.AwaitingApproval && parent().countedRound != null);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        hosted.advance(Duration.ofMinutes(1));
        approve("carl");
        stacks.workUntil("the order", () -> parent().phase == Phase.Approved);
        InfrastructureChange revision = revision(files(fork, "a", "c"));
        stacks.duringApply = () -> shop.world.install(revision);
        stacks.playing = run -> true;
        stacks.workUntil(
                "the merge",
                () -> parent().phase == Phase.Applied && parent().pullRequest.state != PullRequestState.Open);

        assertThatRefused("without-b", "dns/b.tf");
    }

    @Test
    void so_is_a_late_revision_of_a_change_that_was_split() throws Exception {
        installAdopted(false);
        String fork = git("rev-parse", "main");
        ChangeSource shared = files(fork, "a", "b");
        shared.files.getLast().path = MODULE.replace("main.tf", "b.tf");
        request("both", shared);
        stacks.workUntil(
                "the reviews",
                () -> phases(1).size() == STACKS.size()
                        && stacks.changes(number, 1).values().stream()
                                .allMatch(it -> it.getStatus() != null && it.getStatus().countedRound != null));
        InfrastructureChange revision = revision(files(fork, "a", "c"));
        stacks.duringApply = () -> {
            stacks.duringApply = () -> {};
            shop.world.install(revision);
        };
        hosted.advance(Duration.ofMinutes(1));
        approve("carl");
        stacks.workUntil("the revision", () -> parent().phase == Phase.Superseded);

        assertThatRefused("without-b", shared.files.getLast().path);
    }

    private InfrastructureChange revision(ChangeSource source) {
        InfrastructureChange revision = new InfrastructureChange();
        revision.getMetadata().setNamespace("agents");
        revision.getMetadata().setName("without-b");
        revision.setSpec(
                shop.world.changes().find("agents", "both").orElseThrow().getSpec());
        revision.getSpec().supersedes = "both";
        revision.getSpec().source = source;
        return revision;
    }

    private void assertThatRefused(String change, String path) throws Exception {
        name = change;
        stacks.workUntil(
                "the verdict",
                () -> parent() != null
                        && (parent().phase == Phase.Refused || parent().phase == Phase.AwaitingApproval));
        assertThat(parent().phase).isEqualTo(Phase.Refused);
        assertThat(parent().findings).singleElement().satisfies(finding -> {
            assertThat(finding.rule).isEqualTo("edit-taken-back");
            assertThat(finding.address).isEqualTo(path);
        });
    }

    private static ChangeSource files(String fork, String... names) {
        ChangeSource source = new ChangeSource();
        source.baseCommit = fork;
        source.files = Stream.of(names)
                .map(it -> {
                    FileEditSpec file = new FileEditSpec();
                    file.path = "dns/" + it + ".tf";
                    file.operation = EditOperation.Create;
                    file.content = OnAddedBlocks.block(it);
                    return file;
                })
                .toList();
        return source;
    }
}

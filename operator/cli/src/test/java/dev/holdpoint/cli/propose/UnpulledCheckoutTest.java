package dev.holdpoint.cli.propose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent goes on in a checkout that lacks the merge of its applied change. */
final class UnpulledCheckoutTest extends OnAgentCheckout {
    private static final String A = block("a");
    private static final String B = block("b");
    private static final String C = block("c");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_removed_file_stops_the_proposal_and_the_commands_lead_to_its_deletion(boolean committed) throws IOException {
        write("a.tf", A);
        write("b.tf", B);
        if (committed) {
            shell(agent, "git add -A && git commit -qm Both");
        }
        InfrastructureChange both = proposed("Both");
        Files.writeString(origin.resolve("shop/other.tf"), block("other"));
        shell(origin, "git add -A && git commit -qm Other");
        merge(both);
        Files.delete(agent.resolve("shop/b.tf"));
        write("c.tf", C);

        Cli stopped = propose("Next");

        assertThat(stopped.exit()).as(stopped.output()).isEqualTo(Exit.REFUSED);
        assertThat(stopped.output())
                .contains("shop/b.tf", both.getMetadata().getName())
                .doesNotContain("a.tf");
        assertThat(changes()).hasSize(1);
        paste(stopped);
        assertThat(edits(proposed("Next"))).containsExactly("Delete shop/b.tf", "Create shop/c.tf");
    }

    @Test
    void a_removed_block_is_noticed_also_after_another_proposal() throws IOException {
        write("main.tf", OLD + A + B);
        merge(proposed("Both"));
        write("main.tf", OLD + A + B + C);
        proposed("Only an addition");
        write("main.tf", OLD + A + C);

        paste(propose("Without b"));

        ChangeSpec next = proposed("Without b").getSpec();
        assertThat(next.source.baseCommit)
                .isEqualTo(shell(origin, "git rev-parse HEAD").strip());
        assertThat(next.source.files).extracting(it -> it.content).containsExactly(OLD + A + C);
    }

    @Test
    void undoing_everything_is_not_taken_for_a_checkout_without_edits() throws IOException {
        Files.delete(agent.resolve("shop/main.tf"));
        write("a.tf", A);
        merge(proposed("Replace"));
        shell(agent, "git checkout -q . && git clean -fq");

        paste(propose("Undo"));

        assertThat(edits(proposed("Undo"))).containsExactly("Delete shop/a.tf", "Create shop/main.tf");
    }

    @Test
    void other_edits_of_an_applied_file_are_proposed_without_a_pull() throws IOException {
        write("main.tf", OLD + B);
        write("a.tf", A);
        merge(proposed("First"));
        write("main.tf", OLD.replace("= \"old\"", "= 1") + B);

        assertThat(edits(proposed("Next"))).containsExactly("Replace shop/main.tf");
    }

    @Test
    void a_change_that_is_still_applied_is_waited_for() throws IOException {
        write("a.tf", A);
        write("b.tf", B);
        InfrastructureChange both = proposed("Both");
        both.getStatus().phase = Phase.Applying;
        server.client().resource(both).updateStatus();
        Files.delete(agent.resolve("shop/b.tf"));

        Cli stopped = propose("Next");

        assertThat(stopped.exit()).isEqualTo(Exit.REFUSED);
        assertThat(stopped.output())
                .contains(
                        "shop/b.tf",
                        "holdpoint wait holdpoint-agents/" + both.getMetadata().getName());
    }

    @Test
    void the_applied_part_of_a_split_change_counts() throws IOException {
        write("a.tf", A);
        write("b.tf", B);
        InfrastructureChange parent = proposed("Both");
        InfrastructureChange member = new InfrastructureChange();
        member.getMetadata().setNamespace("holdpoint-agents");
        member.getMetadata().setName("pr-1-1-shop");
        member.setSpec(server.client().getKubernetesSerialization().clone(parent.getSpec()));
        member.getSpec().source.files.removeFirst();
        member.getSpec().source.pullRequest = new PullRequestSource();
        member.getSpec().source.pullRequest.number = 1L;
        member.getSpec().source.pullRequest.sequence = 1;
        member.getSpec().source.pullRequest.paths = List.of("shop/b.tf");
        merge(server.client().resource(member).create());
        MemberStatus entry = new MemberStatus();
        entry.change = "holdpoint-agents/pr-1-1-shop";
        parent.getStatus().phase = Phase.Planning;
        parent.getStatus().members = List.of(entry);
        server.client().resource(parent).updateStatus();
        write("a.tf", C);
        Files.delete(agent.resolve("shop/b.tf"));

        Cli stopped = propose("Next");

        assertThat(stopped.output()).contains("shop/b.tf").doesNotContain("a.tf");
        paste(stopped);
        assertThat(edits(proposed("Next"))).containsExactly("Create shop/a.tf", "Delete shop/b.tf");
    }

    private void paste(Cli stopped) {
        assertThat(stopped.exit()).as(stopped.output()).isEqualTo(Exit.REFUSED);
        shell(
                agent,
                stopped.output().lines().filter(it -> it.startsWith("  git ")).collect(Collectors.joining("\n")));
    }

    private void merge(InfrastructureChange change) throws IOException {
        for (FileEditSpec file : change.getSpec().source.files) {
            if (file.operation == EditOperation.Delete) {
                Files.delete(origin.resolve(file.path));
            } else {
                Files.writeString(origin.resolve(file.path), file.content);
            }
        }
        change.getStatus().phase = Phase.Applied;
        change.getStatus().outcome = new OutcomeStatus();
        change.getStatus().outcome.result = OutcomeResult.Applied;
        change.getStatus().outcome.merged = shell(origin, "git add -A && git commit -qm Merge && git rev-parse HEAD")
                .strip();
        server.client().resource(change).updateStatus();
    }
}

package dev.holdpoint.cli.propose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.PlanFindings;
import dev.holdpoint.cli.ReportedWait;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReapplyTest {
    private final KubeServer server = new KubeServer();

    @TempDir
    Path folder;

    @BeforeEach
    void install() {
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName("shop");
        stack.setSpec(new StackSpec());
        server.client().resource(stack).create();
        server.whenCreated(object -> {
            if (object.path("kind").asText().equals("SelfSubjectReview")) {
                object.putObject("status").putObject("userInfo").put("username", "ada");
            } else {
                object.putObject("status")
                        .put("phase", "AwaitingApproval")
                        .put("round", 1)
                        .put("message", "waiting for approvals");
            }
            return object;
        });
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void a_change_without_edits_is_opened_outside_any_checkout() throws IOException {
        Cli said = reapply("--stack", "shop", "--expect", "replace=1");

        assertThat(said.exit()).as(said.output()).isEqualTo(Exit.DONE);
        ChangeSpec spec = changes().getFirst().getSpec();
        assertThat(spec.source.reapply).isTrue();
        assertThat(spec.source.files).isNull();
        assertThat(spec.requester).isEqualTo("ada");
        assertThat(spec.title).isEqualTo("Apply the base branch again");
        assertThat(spec.intent.effects).hasSize(1);
    }

    @Test
    void a_missing_or_unknown_stack_is_an_error() throws IOException {
        assertThat(reapply().output()).contains("--reapply needs --stack");
        Cli unknown = reapply("--stack", "shpo");

        assertThat(unknown.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(unknown.output()).contains("no stack shpo");
        assertThat(changes()).isEmpty();
    }

    @Test
    void the_same_command_revises_a_change_that_lacked_a_lift() throws IOException {
        reapply("--stack", "shop");
        InfrastructureChange refused = changes().getFirst();
        refused.getStatus().phase = Phase.Refused;
        refused.getStatus().plan = new PlanStatus();
        refused.getStatus().plan.lifts = List.of(new LiftStatus());
        server.client().resource(refused).updateStatus();

        assertThat(reapply("--stack", "shop").exit()).isEqualTo(Exit.DONE);

        assertThat(changes())
                .extracting(change -> change.getSpec().supersedes)
                .containsExactlyInAnyOrder(null, refused.getMetadata().getName());
    }

    @Test
    void a_refusal_that_is_not_recorded_yet_is_not_waited_for() throws IOException {
        reapply("--stack", "shop");
        InfrastructureChange change = changes().getFirst();
        change.getStatus().phase = Phase.Refused;
        change.getStatus().nextActor = "holdpoint";

        assertThat(ReportedWait.of(change).command()).startsWith("holdpoint wait");
        assertThat(ProposalResult.of(change, PlanFindings.own(change), List.of(), Optional.empty())
                        .lines())
                .noneMatch(line -> line.contains("holdpoint wait"));
    }

    private List<InfrastructureChange> changes() {
        return server.client()
                .resources(InfrastructureChange.class)
                .inAnyNamespace()
                .list()
                .getItems();
    }

    private Cli reapply(String... more) throws IOException {
        String kubeconfig = StateCli.on(server, folder).kubeconfig().toString();
        return Cli.run(
                new ProposeCommand(),
                Stream.concat(
                                Stream.of("--reapply", "-C", folder.toString(), "--kubeconfig", kubeconfig),
                                Stream.of(more))
                        .toArray(String[]::new));
    }
}

package dev.holdpoint.cli.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class FollowCommandsTest {
    private final KubeServer server = new KubeServer();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "Planning, holdpoint, working, 5",
        "Planning, platform, needs_administrator, 6",
        "AwaitingApproval, approvers, needs_approval, 3",
        "Refused, requester, needs_revision, 4",
        "Failed, requester, needs_revision, 4",
        "Applied, holdpoint, working, 5",
        "Applied, nobody, applied, 0",
        "Superseded, nobody, closed, 4"
    })
    void the_exit_code_says_who_acts_next(Phase phase, String actor, String state, int exit) throws IOException {
        store("one", phase, actor);
        Cli said = run(new StatusCommand(), "one", "-o", "json");
        assertThat(said.exit()).as(said.output()).isEqualTo(exit);
        assertThat(new ObjectMapper().readTree(said.output()).path("state").asText())
                .isEqualTo(state);
    }

    @Test
    void a_split_change_is_applied_once_its_members_are_merged() {
        InfrastructureChange change = store("one", Phase.Superseded, "nobody");
        MemberStatus member = new MemberStatus();
        member.merged = true;
        change.getStatus().members = List.of(member);
        assertThat(ChangeStanding.of(change)).isEqualTo(ChangeStanding.applied);
    }

    @Test
    void a_wait_goes_past_the_review_unless_told_otherwise() throws IOException {
        InfrastructureChange change = store("one", Phase.AwaitingApproval, "approvers");
        assertThat(run(new WaitCommand(), "one", "--until", "planned").exit()).isEqualTo(Exit.HUMANS);
        assertThat(run(new WaitCommand(), "one", "--timeout", "0").exit()).isEqualTo(Exit.HUMANS);
        AtomicInteger reads = new AtomicInteger();
        server.whenAsked(request -> {
            if (request.startsWith("GET") && reads.incrementAndGet() == 2) {
                change.getStatus().phase = Phase.Applied;
                change.getStatus().nextActor = "nobody";
                server.client().resource(change).updateStatus();
            }
        });
        Cli said = run(new WaitCommand(), Namespaces.AGENTS + "/one", "--timeout", "60");
        assertThat(said.exit()).as(said.output()).isEqualTo(Exit.DONE);
    }

    @Test
    void the_list_has_open_changes_and_no_control_characters() throws IOException {
        store("open-one", Phase.AwaitingApproval, "approvers");
        store("done-one", Phase.Applied, "nobody");
        assertThat(run(new ListCommand()).output())
                .contains("open-one", "100%s")
                .doesNotContain("done-one", "\u001b");
        assertThat(run(new ListCommand(), "--all", "-o", "json").output()).contains("open-one", "done-one");
        assertThat(run(new ListCommand(), "--stack", "other").output()).contains("No open changes");
    }

    @Test
    void a_change_is_cancelled_once_and_only_before_its_apply() throws IOException {
        InfrastructureChange open = store("one", Phase.AwaitingApproval, "approvers");
        store("late", Phase.Applying, "holdpoint");
        assertThat(run(new CancelCommand(), "one", "--reason", "a \"b\"").exit())
                .isEqualTo(Exit.DONE);
        assertThat(run(new CancelCommand(), "one").exit()).isEqualTo(Exit.DONE);
        assertThat(server.client().resource(open).get().getSpec().withdrawal.reason)
                .isEqualTo("a \"b\"");
        assertThat(run(new CancelCommand(), "late").exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void a_bad_or_unknown_name_is_bad_input() throws IOException {
        assertThat(run(new StatusCommand(), "a/b/c").output()).contains("names no change");
        assertThat(run(new WaitCommand(), "none").exit()).isEqualTo(Exit.BAD_INPUT);
    }

    private InfrastructureChange store(String name, Phase phase, String actor) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setName(name);
        change.getMetadata().setNamespace(Namespaces.AGENTS);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "100%s \u001b[2J";
        change.getSpec().stacks = List.of("shop");
        change = server.client().resource(change).create();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().nextActor = actor;
        return server.client().resource(change).updateStatus();
    }

    private Cli run(Object command, String... words) throws IOException {
        String kubeconfig = StateCli.on(server, folder).kubeconfig().toString();
        return Cli.run(
                command,
                Stream.concat(Stream.of("--kubeconfig", kubeconfig), Stream.of(words))
                        .toArray(String[]::new));
    }
}

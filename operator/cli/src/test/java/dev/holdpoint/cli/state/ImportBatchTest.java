package dev.holdpoint.cli.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class ImportBatchTest {
    private final KubeServer kube = new KubeServer();

    @TempDir
    private Path folder;

    private ImportCluster cluster;

    @BeforeEach
    void open() throws IOException {
        cluster = new ImportCluster(kube, folder);
        cluster.stack("a", any -> {});
        cluster.stack("b", any -> {});
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private String run(int exit, String... arguments) throws IOException {
        StateCli.Result result = StateCli.on(kube, folder).state("import", arguments);
        assertThat(result.exit()).as(result.messages()).isEqualTo(exit);
        return result.messages();
    }

    private String all(int exit) throws IOException {
        return run(exit, "--all", "--checkout=" + folder, "--wait=0");
    }

    private static List<String> approved(String output) {
        assertThat(output).containsOnlyOnce("holdpoint approve");
        return Stream.of(Pasted.arguments(output, "approve"))
                .filter(it -> it.contains("/"))
                .map(it -> it.split("-")[2])
                .toList();
    }

    @Test
    void only_the_stacks_that_wait_for_a_state_are_imported() throws IOException {
        cluster.stack("new", stack -> stack.existingState = null);
        cluster.stack("observed", stack -> stack.observe = new ObserveSpec());
        assertThat(approved(all(Exit.DONE))).containsExactly("a", "b");

        cluster.store("a");
        cluster.store("b");
        assertThat(all(Exit.DONE)).contains("No stack waits");
    }

    @Test
    void a_second_run_opens_only_the_imports_that_failed() throws IOException {
        cluster.stack("c", any -> {});
        Files.delete(cluster.file("a"));
        cluster.phases.put("b", Phase.Refused);
        String first = all(Exit.REFUSED);
        assertThat(first).contains("error: a: cannot import", "error: b: nothing was imported", "approval: a, b.");
        assertThat(approved(first)).containsExactly("c");

        Files.writeString(cluster.file("a"), ImportCluster.state("a"));
        cluster.phases.clear();
        assertThat(approved(all(Exit.DONE))).containsExactly("a", "b", "c");
        assertThat(cluster.imports()).hasSize(4);

        kube.writes();
        all(Exit.DONE);
        assertThat(kube.writes()).allMatch(it -> it.contains("selfsubjectreviews"));
    }

    @Test
    void a_denied_upload_stops_no_other_stack() throws IOException {
        AtomicBoolean first = new AtomicBoolean(true);
        kube.whenFailing(request -> request.endsWith("/secrets") && first.getAndSet(false) ? 403 : 0);
        assertThat(approved(all(Exit.STALLED))).containsExactly("b");
    }

    @Test
    void an_import_whose_state_was_written_since_is_not_offered_for_approval() throws IOException {
        all(Exit.DONE);
        Files.writeString(cluster.file("a"), ImportCluster.state("a").replace(": 12", ": 13"));
        String output = all(Exit.REFUSED);
        assertThat(output).contains("holdpoint cancel holdpoint-agents/import-a-");
        assertThat(approved(output)).containsExactly("b");
        assertThat(cluster.imports()).hasSize(2);
    }

    @Test
    void a_single_import_joins_the_approval() throws IOException {
        assertThat(run(Exit.DONE, "a", cluster.file("a").toString(), "--name=import-a"))
                .endsWith("""
    Change: holdpoint-agents/import-a
    Review: .holdpoint/changes/holdpoint-agents/import-a/REVIEW.md on the branch holdpoint/holdpoint-agents/import-a
    The state is imported after 2 approvals.
    An approver reads the change, then runs this in a clone:
      holdpoint approve holdpoint-agents/import-a --plan aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    Follow it: holdpoint wait holdpoint-agents/import-a
    """);
        Files.delete(cluster.file("a"));
        assertThat(approved(all(Exit.DONE))).containsExactly("a", "b");
    }

    @Test
    void states_that_share_a_resource_are_not_uploaded() throws IOException {
        Files.writeString(cluster.file("b"), ImportCluster.state("a"));
        assertThat(all(Exit.REFUSED)).contains("a: its state and that of b", "b: its state and that of a");

        for (String stack : List.of("a", "b")) {
            Files.writeString(cluster.file(stack), ImportCluster.state(stack).replace("\"input\"", "\"arn\""));
        }
        assertThat(all(Exit.REFUSED)).contains("the same terraform_data").doesNotContain("not-an-output");
        assertThat(kube.writes()).noneMatch(it -> it.endsWith("/secrets"));
    }

    @Test
    void a_stack_waits_for_the_state_of_its_upstream() throws IOException {
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = "a";
        cluster.stack("c", stack -> stack.upstreams = List.of(upstream));
        assertThat(all(Exit.HUMANS)).contains("c: reads the outputs of a");
        assertThat(cluster.imports()).hasSize(2);

        cluster.store("a");
        assertThat(approved(all(Exit.DONE))).containsExactly("b", "c");
    }

    @Test
    void an_import_without_a_review_is_left_for_the_next_run() throws IOException {
        cluster.phases.putAll(Map.of("a", Phase.Planning, "b", Phase.Applying));
        assertThat(run(Exit.HUMANS, "--all", "--checkout=" + folder, "--wait=1"))
                .contains("a: has no review yet", "b: Applying", "approval: a.")
                .doesNotContain("holdpoint approve");
    }

    @Test
    void one_run_reads_one_repository() throws IOException {
        cluster.stack("c", stack -> stack.repository = "other");
        assertThat(all(Exit.BAD_INPUT)).contains("--repository", "infra, other");
        assertThat(approved(run(Exit.DONE, "--all", "--checkout=" + folder, "--repository=other")))
                .containsExactly("c");
    }

    @Test
    void the_two_forms_do_not_mix() throws IOException {
        assertThat(run(Exit.BAD_INPUT, "--all", "a")).contains("--all takes no STACK");
        assertThat(run(Exit.BAD_INPUT, "a")).contains("give STACK and FILE");
    }

    @Test
    void a_hyphen_is_the_file() {
        var parsed = new CommandLine(new StateImportCommand()).parseArgs("a", "-", "--wait", "0");
        assertThat(parsed.matchedPositionalValue(1, "")).isEqualTo("-");
    }
}

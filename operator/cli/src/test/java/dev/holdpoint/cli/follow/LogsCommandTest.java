package dev.holdpoint.cli.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.runs.PlanLogAllowance;
import dev.holdpoint.reconcile.runs.PlanLogRunApi;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MemoryRunApi;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LogsCommandTest {
    private final KubeServer server = new KubeServer();
    private final RunLogs logs = new KubeRunLogs(server.client(), HybridCipher.toward(CipherKeys.PUBLIC));
    private InfrastructureChange change;

    @TempDir
    Path folder;

    @BeforeEach
    void an_apply_in_round_two() {
        change = new InfrastructureChange();
        change.getMetadata().setName("one");
        change.getMetadata().setNamespace(Namespaces.AGENTS);
        change.setSpec(new ChangeSpec());
        change.getSpec().stacks = List.of("shop");
        change = server.client().resource(change).create();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.Applying;
        change.getStatus().round = 2;
        change.getStatus().summary = "+1 ~0 -0";
        change = server.client().resource(change).updateStatus();
        server.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(Namespaces.SYSTEM)
                        .withName("operator-signing")
                        .endMetadata()
                        .addToData("states", Base64.getEncoder().encodeToString(CipherKeys.OPENSSL.getBytes(UTF_8)))
                        .build())
                .create();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void each_attempt_of_a_plan_has_its_own_log_also_after_the_operator_restarted() throws IOException {
        plan(operator(logs), "first", 1, 0, "earlier round\n");
        RunApi operator = operator(logs);
        plan(operator, "a", 2, 0, "one\n");
        plan(operator, "a", 2, 0, "one\n");
        plan(operator, "a", 2, 1, "two \u001b[2J\n");
        plan(operator(logs), "b", 2, 0, "again\n");
        apply(0, "hunter2\n");

        assertThat(run("one").output().lines())
                .containsExactly(
                        "==> Plan, round 2",
                        "one",
                        "two \\u{1b}[2J",
                        "==> Plan, round 2, attempt 2",
                        "again",
                        "==> Apply, round 2",
                        "hunter2",
                        "Status: Applying");
        assertThat(run("one", "--round", "1").output().lines()).containsExactly("==> Plan, round 1", "earlier round");
        assertThat(run("one", "--round", "3").exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void following_prints_each_part_once_through_an_outage_and_ends_with_the_apply() throws IOException {
        apply(0, "creating\n");
        AtomicInteger reads = new AtomicInteger();
        server.whenAsked(request -> {
            if (request.startsWith("GET") && request.endsWith("/one") && reads.incrementAndGet() == 7) {
                apply(1, "created\n");
                change.getStatus().phase = Phase.Applied;
                server.client().resource(change).updateStatus();
            }
        });
        server.whenFailing(request -> reads.get() >= 2 && reads.get() <= 5 ? 503 : 0);

        Cli said = run("one", "-f");

        assertThat(said.output()).containsOnlyOnce("Trying again");
        assertThat(said.output().lines().filter(line -> !line.startsWith("Trying again")))
                .containsExactly("==> Apply, round 2", "creating", "created", "Status: Applied");
        assertThat(said.exit()).isEqualTo(Exit.DONE);
    }

    @Test
    void a_user_who_cannot_read_the_key_gets_the_redacted_view_and_is_told_so() throws IOException {
        apply(0, "hunter2\n");
        server.whenFailing(request -> request.endsWith("operator-signing") ? 403 : 0);
        Path key = Files.writeString(folder.resolve("states"), "\uFEFF" + CipherKeys.OPENSSL.replace("\n", "\r\n"));

        assertThat(run("one").output())
                .contains("redacted view", "--key FILE", "Plan, round 2: +1 ~0 -0")
                .doesNotContain("hunter2");
        assertThat(run("one", "--round", "1").exit()).isEqualTo(Exit.REFUSED);
        assertThat(run("one", "--key", key.toString()).output()).contains("hunter2");
        assertThat(run("one", "--key", key.toString(), "--redacted").output()).doesNotContain("hunter2");
    }

    @Test
    void without_a_states_key_nothing_is_stored() throws IOException {
        RunLogs plain = new KubeRunLogs(server.client(), Cipher.NONE);
        server.writes();

        assertThat(plan(operator(plain), "a", 2, 0, "hunter2\n")).isEqualTo(RunApi.Receipt.UNWANTED);
        assertThat(plain.store(applyLog(), 0, new byte[1])).isFalse();

        assertThat(server.writes()).isEmpty();
        assertThat(run("one").output()).contains("Round 2 has no stored log", "Plan, round 2: +1 ~0 -0");
    }

    private RunApi operator(RunLogs store) {
        return new PlanLogRunApi(
                new MemoryRunApi(pod -> Optional.empty()),
                store,
                new PlanLogAllowance(Installation.USUAL_CUSTODY, InstantSource.system()),
                uid -> Optional.of(change));
    }

    private RunApi.Receipt plan(RunApi operator, String job, int round, int part, String text) {
        return operator.deliver(
                new RunApi.RunPod(
                        RunKind.PLAN,
                        "ns",
                        "pod",
                        "uid",
                        job,
                        change.getMetadata().getUid(),
                        round),
                new RunApi.Delivery.LogPart(part, text.getBytes(UTF_8)));
    }

    private RunLogs.LogId applyLog() {
        return new RunLogs.LogId("shop", change.getMetadata().getUid(), 2, RunKind.APPLY, 1);
    }

    private void apply(int part, String text) {
        logs.store(applyLog(), part, text.getBytes(UTF_8));
    }

    private Cli run(String... words) throws IOException {
        String kubeconfig = StateCli.on(server, folder).kubeconfig().toString();
        return Cli.run(
                new LogsCommand(),
                Stream.concat(Stream.of("--kubeconfig", kubeconfig), Stream.of(words))
                        .toArray(String[]::new));
    }
}

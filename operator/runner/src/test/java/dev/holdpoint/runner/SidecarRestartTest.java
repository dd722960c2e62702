package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.StateEndpoint.Request;
import dev.holdpoint.testing.MemoryGate;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A companion that is killed in the middle of an apply and started again: what lies in its volume and what custody says is
 * all that the new one knows.
 */
@Tag("promise")
class SidecarRestartTest {
    private static final String PASSWORD = "pw";

    @TempDir
    Path root;

    private final MemoryGate stateStore = new MemoryGate();

    /** The role that started the run, which takes what it is given and gives nothing out a second time. */
    private final MemoryRunApi role = new MemoryRunApi(pod -> {
        throw new Unavailable("the role was started again");
    });

    private Optional<byte[]> registered = Optional.empty();
    private RunPaths paths;
    private ApplyHandler handler;
    private StateEndpoint endpoint;

    @BeforeEach
    void firstCompanion() throws IOException {
        paths = new RunPaths(root);
        Files.createDirectories(paths.sidecar());
        Files.createDirectories(paths.run());
        Files.createDirectories(paths.tree());
        Files.writeString(EngineFiles.output(paths, "show"), "{}");
        sidecar();
    }

    @Test
    void what_a_running_engine_posts_to_a_companion_that_was_started_again_is_stored_under_the_same_lock() {
        goSaid();
        sidecar();

        assertThat(post(state(1))).isEqualTo(200);
        assertThat(stored()).containsExactly(state(1));
        assertThat(stateStore.asked).hasSize(1);
    }

    @Test
    void the_state_that_was_registered_is_served_by_a_companion_that_no_role_hands_it_to() {
        registered = Optional.of(bytes(state(4)));
        sidecar();
        goSaid();
        registered = Optional.empty();
        sidecar();

        assertThat(endpoint.newest()).hasValue(bytes(state(4)));
        assertThat(post(state(4).replace("\"l\"", "\"m\""))).isEqualTo(409);
        assertThat(post(state(5))).isEqualTo(200);
    }

    @Test
    void a_companion_that_was_started_again_never_says_go_and_never_asks_the_gate_again() {
        handler.rendered(WrapperResult.by("show", 0));
        settle();
        sidecar();

        assertThat(handler.rendered(WrapperResult.by("show", 0)).code()).isEqualTo(RunHandler.Reply.DONE);
        assertThat(handler.go().code()).isEqualTo(RunHandler.Reply.NO);
        assertThat(stateStore.asked).hasSize(1);
    }

    @Test
    void a_lock_taken_before_go_is_given_back_by_the_companion_that_finds_it() {
        handler.rendered(WrapperResult.by("show", 0));
        settle();
        sidecar();

        assertThat(handler.ended(WrapperResult.trouble("start", "not started")).code())
                .isEqualTo(RunHandler.Reply.DONE);
        assertThat(stateStore.outcomes).singleElement().isInstanceOf(ApplyOutcome.NothingDone.class);
        assertThat(stateStore.isHeld()).isFalse();
        assertThat(role.kept()).isEmpty();
    }

    @Test
    void an_end_that_cannot_be_written_since_nothing_is_held_is_not_handed_over() {
        goSaid();
        stateStore.holds = false;
        sidecar();

        assertThat(handler.ended(WrapperResult.by("apply", 0)).code()).isEqualTo(RunHandler.Reply.NO);
        assertThat(handler.ended(WrapperResult.by("apply", 0)).code()).isEqualTo(RunHandler.Reply.NO);
        assertThat(stateStore.outcomes).isEmpty();
    }

    @Test
    void a_custody_that_is_away_is_waited_for_before_the_engine_is_told() {
        goSaid();
        sidecar();
        stateStore.awayFor = 2;

        assertThat(post(state(1))).isEqualTo(200);
        assertThat(stored()).hasSize(1);
    }

    @Test
    void a_state_that_the_engine_left_in_a_file_becomes_current_under_the_lock() throws IOException {
        goSaid();
        couldNotSave();
        sidecar();
        Files.writeString(paths.tree().resolve("errored.tfstate"), state(1));

        assertThat(handler.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stored()).containsExactly(state(1));
        assertThat(stateStore.candidates).isEmpty();
    }

    /** People approve "one file is made"; what stands in it is another state of this stack. */
    @Test
    void a_state_in_a_file_that_the_engine_did_not_speak_of_becomes_no_current_one() throws IOException {
        goSaid();
        Files.writeString(EngineFiles.output(paths, "apply"), "{\"type\":\"apply_complete\"}\n");
        assertThat(post(state(1))).isEqualTo(200);
        Files.writeString(paths.tree().resolve("errored.tfstate"), state(100));

        assertThat(handler.ended(WrapperResult.by("apply", 0)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stored()).containsExactly(state(1));
        assertThat(stateStore.candidates).hasSize(1);
        assertThat(stateStore.outcomes.toString()).contains("was not used");
    }

    @Test
    void a_state_left_in_a_file_after_the_lock_was_lost_is_kept_as_a_candidate() throws IOException {
        goSaid();
        couldNotSave();
        sidecar();
        stateStore.holds = false;
        Files.writeString(paths.tree().resolve("errored.tfstate"), state(1));

        handler.ended(WrapperResult.by("apply", 1));

        assertThat(stored()).isEmpty();
        assertThat(stateStore.candidates).hasSize(1);
    }

    @Test
    void a_state_left_in_a_file_that_is_larger_than_a_state_may_be_is_kept_whole_and_the_end_says_so()
            throws Exception {
        goSaid();
        Path file = paths.tree().resolve("errored.tfstate");
        Files.write(file, new byte[StateStore.MAX_STATE + 1]);

        assertThat(handler.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stored()).isEmpty();
        byte[] gzip = stateStore.candidates.getFirst();
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            assertThat(in.readAllBytes()).hasSize(StateStore.MAX_STATE + 1);
        }
        assertThat(stateStore.outcomes.toString()).contains("67108864 bytes").contains("kept as a candidate");
    }

    @Test
    void a_state_at_the_limit_is_taken_from_its_file() throws IOException {
        goSaid();
        couldNotSave();
        String small = state(1);
        String largest = small.replace("}", ",\"x\":\"\"}");
        largest = largest.replace("\"\"", "\"" + "x".repeat(StateStore.MAX_STATE - largest.length()) + "\"");
        Files.writeString(paths.tree().resolve("errored.tfstate"), largest);

        handler.ended(WrapperResult.by("apply", 1));

        assertThat(stored()).hasSize(1);
        assertThat(stateStore.candidates).isEmpty();
    }

    @Test
    void the_end_says_so_when_nobody_can_keep_what_an_engine_left() throws IOException {
        goSaid();
        byte[] noise = new byte[StateStore.MAX_CANDIDATE + 1];
        new Random(7).nextBytes(noise);
        Files.write(paths.tree().resolve("errored.tfstate"), noise);

        assertThat(handler.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stateStore.candidates).isEmpty();
        assertThat(stateStore.outcomes.toString())
                .contains("is lost")
                .contains(StateStore.MAX_CANDIDATE + " compressed");
    }

    /** It may be the only copy: "there was nothing" would have people go on as if all stood in the state. */
    @Test
    void the_end_says_so_when_what_an_engine_left_cannot_be_read() throws IOException {
        goSaid();
        Files.createDirectory(paths.tree().resolve("errored.tfstate"));

        assertThat(handler.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stateStore.candidates).isEmpty();
        assertThat(stateStore.outcomes.toString()).contains("errored.tfstate, which could not be read");
    }

    @Test
    void a_file_that_cannot_be_read_is_not_called_too_large() throws IOException {
        Files.createDirectory(paths.tree().resolve("errored.tfstate"));

        assertThat(new EngineFiles(paths, new TofuEngine()).compressed("", "errored.tfstate", 1000))
                .isInstanceOf(UntrustedFiles.Observation.Refused.class);
    }

    @Test
    void an_end_is_not_written_while_nobody_took_what_the_engine_left() throws IOException {
        goSaid();
        stateStore.awayFor = Integer.MAX_VALUE;
        Files.write(paths.tree().resolve("errored.tfstate"), new byte[StateStore.MAX_STATE + 1]);

        assertThat(handler.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.WAIT);
        assertThat(stateStore.outcomes).isEmpty();
    }

    /** An operator that was started again has another key, and never takes anything from this pod. */
    @Test
    void what_an_engine_left_is_kept_though_the_operator_is_gone() throws IOException {
        goSaid();
        role.away = true;
        stateStore.awayFor = 1;
        Files.write(paths.tree().resolve("errored.tfstate"), new byte[StateStore.MAX_STATE + 1]);

        assertThat(handler.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);
        assertThat(stateStore.candidates).hasSize(1);
    }

    @Test
    void a_killed_container_ends_the_apply_with_its_cause_and_the_resources_that_the_state_lacks() throws IOException {
        WrapperProcess wrapper = new WrapperProcess(paths);
        try (wrapper) {
            engineAtWork();
        }
        sidecar();

        handler.lastChance();

        assertThat(stateStore.isHeld()).isFalse();
        assertThat(stateStore.outcomes)
                .singleElement()
                .isInstanceOfSatisfying(ApplyOutcome.PartlyDone.class, partly -> {
                    assertThat(partly.why()).contains("out of memory", "limits.engineMemoryMiB");
                    assertThat(partly.orphans()).containsExactlyInAnyOrder("a.done", "a.begun");
                });
    }

    @Test
    void a_container_that_was_killed_before_the_engines_apply_has_changed_nothing() throws IOException {
        WrapperProcess wrapper = new WrapperProcess(paths);
        try (wrapper) {
            goSaid();
        }

        handler.lastChance();

        assertThat(stateStore.outcomes).singleElement().isInstanceOf(ApplyOutcome.NothingDone.class);
    }

    @Test
    void a_sidecar_that_ends_while_the_wrapper_lives_keeps_the_lock_even_if_the_lock_file_was_deleted()
            throws IOException {
        WrapperProcess wrapper = new WrapperProcess(paths);
        try (wrapper) {
            engineAtWork();

            handler.lastChance();
            Files.delete(paths.run().resolve("wrapper.lock"));
            handler.lastChance();
        }

        assertThat(stateStore.isHeld()).isTrue();
        assertThat(stateStore.outcomes).isEmpty();
    }

    @Test
    void a_file_lock_that_the_sidecar_never_saw_held_proves_nothing() throws IOException {
        new WrapperProcess(paths).close();
        engineAtWork();

        handler.lastChance();

        assertThat(stateStore.isHeld()).isTrue();
        assertThat(stateStore.outcomes).isEmpty();
    }

    private void engineAtWork() throws IOException {
        goSaid();
        endpoint.answer(request("GET", "", ""));
        Files.writeString(EngineFiles.output(paths, "apply"), """
                {"type":"apply_start","hook":{"resource":{"addr":"a.done"},"action":"create"}}
                {"type":"apply_complete","hook":{"resource":{"addr":"a.done"},"action":"create"}}
                {"type":"apply_start","hook":{"resource":{"addr":"a.begun"},"action":"create"}}
                {"type":"diagnostic","diagnostic":{"severity":"error","summary":"An earlier error"}}
                """);
    }

    /** A companion of this pod: the first, or one more after a kill, which closes nothing. */
    private void sidecar() {
        PrintStream log = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        RunClient line = role.line(new RunPod(RunKind.APPLY, "ns", "pod", "uid", "job", "change", 1));
        Sidecar.Parts parts = new Sidecar.Parts(paths, line, new TofuEngine(), Duration.ofSeconds(2), log);
        RetryingRunClient runClient = new RetryingRunClient(parts.line(), parts.patience(), log);
        Assignment assignment =
                new Assignment("OpenTofu", "1", "0", "", Map.of(), "0", "", registered, Optional.empty(), 60);
        handler = new ApplyHandler(parts, assignment, stateStore.fresh(assignment), runClient, () -> {});
        endpoint = new StateEndpoint(handler.store(), PASSWORD, paths.sidecar(), handler::firstRead);
        handler.serveBy(endpoint);
    }

    private void goSaid() {
        handler.rendered(WrapperResult.by("show", 0));
        assertThat(handler.go().code()).isEqualTo(RunHandler.Reply.DONE);
        endpoint.answer(request("LOCK", "", "{\"ID\":\"one\"}"));
    }

    private void couldNotSave() throws IOException {
        Files.writeString(
                EngineFiles.output(paths, "apply"),
                "{\"type\":\"diagnostic\",\"diagnostic\":{\"severity\":\"error\",\"summary\":\"Failed to save state\"}}\n");
    }

    private int post(String state) {
        return endpoint.answer(request("POST", "ID=one", state)).code();
    }

    private static Request request(String method, String query, String body) {
        String basic =
                "Basic " + Base64.getEncoder().encodeToString(("run:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return new Request(method, query, basic, md5(bytes(body)), bytes(body));
    }

    private static String state(long serial) {
        return "{\"version\":4,\"serial\":" + serial + ",\"lineage\":\"l\"}";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String md5(byte[] bytes) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The gate is asked in a thread of its own. */
    private void settle() {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!stateStore.isHeld() && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        assertThat(stateStore.isHeld()).isTrue();
    }

    private List<String> stored() {
        return stateStore.stored.stream()
                .map(state -> new String(state, StandardCharsets.UTF_8))
                .toList();
    }
}

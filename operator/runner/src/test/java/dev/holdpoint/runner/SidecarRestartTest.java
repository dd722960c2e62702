package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.ports.RunApi.Assignment;
import dev.holdpoint.ports.RunApi.RunPod;
import dev.holdpoint.ports.RunClient;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunPaths;
import dev.holdpoint.ports.StateStore;
import dev.holdpoint.ports.Unavailable;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A companion that is killed in the middle of an apply and started again: what lies in its volume and what custody says is
 * all that the new one knows.
 */
class SidecarRestartTest {
    private static final String PASSWORD = "pw";

    @TempDir
    Path root;

    private final MemoryGate custody = new MemoryGate();

    /** The role that started the run, which takes what it is given and gives nothing out a second time. */
    private final MemoryRunApi role = new MemoryRunApi(pod -> {
        throw new Unavailable("the role was started again");
    });

    private Optional<byte[]> registered = Optional.empty();
    private RunPaths paths;
    private ApplyHandler duty;
    private StateEndpoint endpoint;

    @BeforeEach
    void firstCompanion() throws IOException {
        paths = new RunPaths(root);
        Files.createDirectories(paths.companion());
        Files.createDirectories(paths.run());
        Files.createDirectories(paths.tree());
        Files.writeString(EngineFiles.output(paths, "show"), "{}");
        companion();
    }

    @Test
    void what_a_running_engine_posts_to_a_companion_that_was_started_again_is_stored_under_the_same_lock() {
        goSaid();
        companion();

        assertThat(post(state(1))).isEqualTo(200);
        assertThat(stored()).containsExactly(state(1));
        assertThat(custody.asked).hasSize(1);
    }

    @Test
    void the_state_that_was_registered_is_served_by_a_companion_that_no_role_hands_it_to() {
        registered = Optional.of(bytes(state(4)));
        companion();
        goSaid();
        registered = Optional.empty();
        companion();

        assertThat(endpoint.newest()).hasValue(bytes(state(4)));
        assertThat(post(state(4).replace("\"l\"", "\"m\""))).isEqualTo(409);
        assertThat(post(state(5))).isEqualTo(200);
    }

    @Test
    void a_companion_that_was_started_again_never_says_go_and_never_asks_the_gate_again() {
        duty.rendered(WrapperResult.by("show", 0));
        settle();
        companion();

        assertThat(duty.rendered(WrapperResult.by("show", 0)).code()).isEqualTo(RunHandler.Reply.DONE);
        assertThat(duty.go().code()).isEqualTo(RunHandler.Reply.NO);
        assertThat(custody.asked).hasSize(1);
    }

    @Test
    void a_lock_taken_before_go_is_given_back_by_the_companion_that_finds_it() {
        duty.rendered(WrapperResult.by("show", 0));
        settle();
        companion();

        assertThat(duty.ended(WrapperResult.trouble("start", "not started")).code())
                .isEqualTo(RunHandler.Reply.DONE);
        assertThat(custody.outcomes).singleElement().isInstanceOf(ApplyOutcome.NothingDone.class);
        assertThat(custody.isHeld()).isFalse();
        assertThat(role.kept()).isEmpty();
    }

    @Test
    void an_end_that_cannot_be_written_since_nothing_is_held_is_not_handed_over() {
        goSaid();
        custody.holds = false;
        companion();

        assertThat(duty.ended(WrapperResult.by("apply", 0)).code()).isEqualTo(RunHandler.Reply.NO);
        assertThat(duty.ended(WrapperResult.by("apply", 0)).code()).isEqualTo(RunHandler.Reply.NO);
        assertThat(custody.outcomes).isEmpty();
    }

    @Test
    void a_custody_that_is_away_is_waited_for_before_the_engine_is_told() {
        goSaid();
        companion();
        custody.awayFor = 2;

        assertThat(post(state(1))).isEqualTo(200);
        assertThat(stored()).hasSize(1);
    }

    @Test
    void a_state_that_the_engine_left_in_a_file_becomes_current_under_the_lock() throws IOException {
        goSaid();
        couldNotSave();
        companion();
        Files.writeString(paths.tree().resolve("errored.tfstate"), state(1));

        assertThat(duty.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stored()).containsExactly(state(1));
        assertThat(custody.candidates).isEmpty();
    }

    /** People approve "one file is made"; what stands in it is another state of this stack. */
    @Test
    void a_state_in_a_file_that_the_engine_did_not_speak_of_becomes_no_current_one() throws IOException {
        goSaid();
        Files.writeString(EngineFiles.output(paths, "apply"), "{\"type\":\"apply_complete\"}\n");
        assertThat(post(state(1))).isEqualTo(200);
        Files.writeString(paths.tree().resolve("errored.tfstate"), state(100));

        assertThat(duty.ended(WrapperResult.by("apply", 0)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stored()).containsExactly(state(1));
        assertThat(custody.candidates).hasSize(1);
        assertThat(custody.outcomes.toString()).contains("was not used");
    }

    @Test
    void a_state_left_in_a_file_after_the_lock_was_lost_is_kept_as_a_candidate() throws IOException {
        goSaid();
        couldNotSave();
        companion();
        custody.holds = false;
        Files.writeString(paths.tree().resolve("errored.tfstate"), state(1));

        duty.ended(WrapperResult.by("apply", 1));

        assertThat(stored()).isEmpty();
        assertThat(custody.candidates).hasSize(1);
    }

    @Test
    void a_state_left_in_a_file_that_is_larger_than_a_state_may_be_is_kept_whole_and_the_end_says_so()
            throws Exception {
        goSaid();
        Path file = paths.tree().resolve("errored.tfstate");
        Files.write(file, new byte[StateStore.MAX_STATE + 1]);

        assertThat(duty.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(stored()).isEmpty();
        byte[] gzip = custody.candidates.getFirst();
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            assertThat(in.readAllBytes()).hasSize(StateStore.MAX_STATE + 1);
        }
        assertThat(custody.outcomes.toString()).contains("67108864 bytes").contains("kept as a candidate");
    }

    @Test
    void a_state_at_the_limit_is_taken_from_its_file() throws IOException {
        goSaid();
        couldNotSave();
        String small = state(1);
        String largest = small.replace("}", ",\"x\":\"\"}");
        largest = largest.replace("\"\"", "\"" + "x".repeat(StateStore.MAX_STATE - largest.length()) + "\"");
        Files.writeString(paths.tree().resolve("errored.tfstate"), largest);

        duty.ended(WrapperResult.by("apply", 1));

        assertThat(stored()).hasSize(1);
        assertThat(custody.candidates).isEmpty();
    }

    @Test
    void the_end_says_so_when_nobody_can_keep_what_an_engine_left() throws IOException {
        goSaid();
        byte[] noise = new byte[StateStore.MAX_CANDIDATE + 1];
        new Random(7).nextBytes(noise);
        Files.write(paths.tree().resolve("errored.tfstate"), noise);

        assertThat(duty.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(custody.candidates).isEmpty();
        assertThat(custody.outcomes.toString()).contains("is lost").contains(StateStore.MAX_CANDIDATE + " compressed");
    }

    /** It may be the only copy: "there was nothing" would have people go on as if all stood in the state. */
    @Test
    void the_end_says_so_when_what_an_engine_left_cannot_be_read() throws IOException {
        goSaid();
        Files.createDirectory(paths.tree().resolve("errored.tfstate"));

        assertThat(duty.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);

        assertThat(custody.candidates).isEmpty();
        assertThat(custody.outcomes.toString()).contains("errored.tfstate, which could not be read");
    }

    @Test
    void a_file_that_cannot_be_read_is_not_called_too_large() throws IOException {
        Files.createDirectory(paths.tree().resolve("errored.tfstate"));

        assertThat(new EngineFiles(paths, new TofuEngine()).compressed("", "errored.tfstate", 1000))
                .isInstanceOf(UntrustedFiles.Sight.Refused.class);
    }

    @Test
    void an_end_is_not_written_while_nobody_took_what_the_engine_left() throws IOException {
        goSaid();
        custody.awayFor = Integer.MAX_VALUE;
        Files.write(paths.tree().resolve("errored.tfstate"), new byte[StateStore.MAX_STATE + 1]);

        assertThat(duty.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.WAIT);
        assertThat(custody.outcomes).isEmpty();
    }

    /** An operator that was started again has another key, and never takes anything from this pod. */
    @Test
    void what_an_engine_left_is_kept_though_the_operator_is_gone() throws IOException {
        goSaid();
        role.away = true;
        custody.awayFor = 1;
        Files.write(paths.tree().resolve("errored.tfstate"), new byte[StateStore.MAX_STATE + 1]);

        assertThat(duty.ended(WrapperResult.by("apply", 1)).code()).isEqualTo(RunHandler.Reply.DONE);
        assertThat(custody.candidates).hasSize(1);
    }

    /** A companion of this pod: the first, or one more after a kill, which closes nothing. */
    private void companion() {
        PrintStream log = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        RunClient line = role.line(new RunPod(RunKind.APPLY, "ns", "pod", "uid", "job", "change", 1));
        Sidecar.Parts parts = new Sidecar.Parts(paths, line, new TofuEngine(), Duration.ofSeconds(2), log);
        RetryingRunClient courier = new RetryingRunClient(parts.line(), parts.patience(), log);
        Assignment assignment =
                new Assignment("OpenTofu", "1", "0", "", Map.of(), "0", "", registered, Optional.empty(), 60);
        duty = new ApplyHandler(parts, assignment, custody.fresh(assignment), courier);
        endpoint = new StateEndpoint(duty.shelf(), PASSWORD, paths.companion(), duty::firstRead);
        duty.serveBy(endpoint);
    }

    private void goSaid() {
        duty.rendered(WrapperResult.by("show", 0));
        assertThat(duty.go().code()).isEqualTo(RunHandler.Reply.DONE);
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
        long end = System.nanoTime() + Duration.ofSeconds(5).toNanos();
        while (!custody.isHeld() && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        assertThat(custody.isHeld()).isTrue();
    }

    private List<String> stored() {
        return custody.stored.stream()
                .map(state -> new String(state, StandardCharsets.UTF_8))
                .toList();
    }
}

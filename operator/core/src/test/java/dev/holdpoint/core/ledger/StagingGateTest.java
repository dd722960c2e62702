package dev.holdpoint.core.ledger;

import static dev.holdpoint.core.ledger.StackApply.Result.APPLIED;
import static dev.holdpoint.core.ledger.StackApply.Result.FAILED;
import static dev.holdpoint.core.ledger.StackApply.Result.RUNNING;
import static dev.holdpoint.core.ledger.StackApply.Result.UNMERGED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.flow.InputVersions;
import dev.holdpoint.core.flow.StagingGate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Production wants the content "new" of one file. Staging applies once an hour, from noon. */
class StagingGateTest {

    private static final InputVersion WANTED = file("new");
    private static final SettingsDocument STACK = new SettingsDocument(
            new SettingsDocument.Id("InfrastructureStack", Book.STACK, 1), Book.bytes("{}"), List.of());

    private final List<StackApply> applies = new ArrayList<>();
    private final Map<Long, InputVersions> inputs = new HashMap<>();

    private static InputVersion file(String content) {
        return new InputVersion("file m/main.tf", content, "m/main.tf");
    }

    private static Instant hour(int hours) {
        return Book.NOON.plus(Duration.ofHours(hours));
    }

    private static PlanApproved approved(long order, boolean stateOnly) {
        return ((PlanApproved) Book.approved(1, order))
                .with(new StagingRecord(stateOnly, List.of(), List.of(), Optional.empty(), Optional.empty()));
    }

    private StackApply staging(StackApply.Result result, String content) {
        return staging(result, content, false);
    }

    private StackApply staging(StackApply.Result result, String content, boolean stateOnly) {
        long order = applies.size() + 1L;
        applies.add(new StackApply(approved(order, stateOnly), STACK, result, order, hour(applies.size())));
        inputs.put(order, new InputVersions(List.of(file(content))));
        return applies.getLast();
    }

    private StagingGate gate(int soakHours, int now) {
        return gate(List.of(WANTED), soakHours, now);
    }

    private StagingGate gate(List<InputVersion> shared, int soakHours, int now) {
        return StagingGate.judge(
                shared,
                applies,
                it -> Optional.ofNullable(inputs.get(it.entry())),
                Duration.ofHours(soakHours),
                hour(now));
    }

    @Test
    void only_a_successful_apply_of_the_same_content_passes() {
        assertThat(gate(List.of(), 5, 0)).isEqualTo(new StagingGate.NotNeeded());
        assertThat(gate(0, 9)).isEqualTo(new StagingGate.Waiting(Optional.empty(), List.of(WANTED)));
        StackApply other = staging(APPLIED, "other");
        assertThat(gate(0, 9)).isEqualTo(new StagingGate.Waiting(Optional.of(other), List.of(WANTED)));
        StackApply failed = staging(FAILED, "new");
        assertThat(gate(0, 9)).isEqualTo(new StagingGate.Waiting(Optional.of(failed), List.of()));
        staging(RUNNING, "new");
        assertThat(gate(0, 9)).isInstanceOf(StagingGate.Waiting.class);
        StackApply good = staging(APPLIED, "new");
        assertThat(gate(0, 9)).isEqualTo(new StagingGate.Passed(good));
    }

    @Test
    void a_later_apply_of_other_content_closes_the_gate_even_if_it_failed() {
        staging(APPLIED, "new");
        staging(FAILED, "newer");
        assertThat(gate(0, 9)).isInstanceOf(StagingGate.Waiting.class);
    }

    @Test
    void an_apply_with_unknown_inputs_closes_the_gate() {
        staging(APPLIED, "new");
        inputs.remove(staging(APPLIED, "new").entry());
        assertThat(gate(0, 9)).isInstanceOf(StagingGate.Waiting.class);
    }

    @Test
    void an_import_or_restore_neither_opens_nor_closes_the_gate() {
        staging(APPLIED, "new", true);
        assertThat(gate(0, 9)).isInstanceOf(StagingGate.Waiting.class);
        StackApply real = staging(APPLIED, "new");
        staging(APPLIED, "other", true);
        assertThat(gate(0, 9)).isEqualTo(new StagingGate.Passed(real));
    }

    @Test
    void the_soak_restarts_with_other_content_and_not_with_other_applies() {
        staging(APPLIED, "new");
        staging(APPLIED, "other");
        StackApply again = staging(APPLIED, "new");
        staging(FAILED, "new");
        staging(APPLIED, "new");
        assertThat(gate(5, 6)).isEqualTo(new StagingGate.Soaking(again, Optional.of(hour(7))));
        assertThat(gate(5, 7)).isEqualTo(new StagingGate.Passed(again));
    }

    @Test
    void an_unmerged_apply_passes_without_a_soak_and_starts_none() {
        StackApply unmerged = staging(UNMERGED, "new");
        assertThat(gate(0, 0)).isEqualTo(new StagingGate.Passed(unmerged));
        assertThat(gate(1, 99)).isEqualTo(new StagingGate.Soaking(unmerged, Optional.empty()));
    }

    @Test
    void a_restore_is_no_apply_before_or_after_the_opt_in() {
        assertThat(appliesAfterRestore(Book.approved(1, 1))).isEmpty();
        assertThat(appliesAfterRestore(approved(1, true))).isEmpty();
    }

    private static List<StackApply> appliesAfterRestore(Fact approval) {
        ChangeEnded end = (ChangeEnded) Book.applied(1);
        Book book = new Book()
                .add(new SettingsRecorded(STACK))
                .add(approval)
                .add(new PodIntended(Book.place(1), "pod-1"))
                .add(new ChangeEnded(
                        end.end(),
                        end.subject(),
                        end.order(),
                        end.state(),
                        end.mergeCommit(),
                        end.message(),
                        Optional.of("serial 7"),
                        Optional.empty()));

        return StackApply.of(book.history().proven(), Book.STACK);
    }

    @Test
    void a_deleted_file_must_be_absent_in_staging() {
        List<InputVersion> deleted = List.of(file(InputVersion.DELETED));
        staging(APPLIED, "old");
        assertThat(gate(deleted, 0, 9)).isInstanceOf(StagingGate.Waiting.class);
        inputs.put(staging(APPLIED, "any").entry(), InputVersions.NONE);
        assertThat(gate(deleted, 0, 9)).isInstanceOf(StagingGate.Passed.class);
    }

    @Test
    void the_ledger_keeps_the_record_and_lists_only_orders_that_went_to_a_pod() {
        SignedTag tag = new SignedTag(StagingSkip.ref(Book.template(1)) + "ada", Book.bytes("signed"));
        Book book = new Book()
                .add(new SettingsRecorded(STACK))
                .add(((PlanApproved) Book.approved(1, 1))
                        .with(new StagingRecord(
                                false,
                                List.of(new InputVersion("provider a/b", "1.0.0", "a\tb\n")),
                                List.of("destroy x.y[\"ü\"]"),
                                Optional.of(new PlanApproved.Place("stage", 3)),
                                Optional.of(new StagingRecord.Skip(new Origin("claude", Set.of()), List.of(tag))))));
        assertThat(StackApply.of(book.history().proven(), Book.STACK)).isEmpty();

        book.add(new PodIntended(Book.place(1), "pod-1")).add(Book.applied(1), hour(1));

        StackApply apply = StackApply.of(book.history().proven(), Book.STACK).getFirst();
        assertThat(apply.result()).isEqualTo(APPLIED);
        assertThat(apply.time()).isEqualTo(hour(1));
        StagingRecord read = apply.approved().staging().orElseThrow();
        assertThat(read.versions()).containsExactly(new InputVersion("provider a/b", "1.0.0", "a?b?"));
        assertThat(read.destroys()).containsExactly("destroy x.y[\"ü\"]");
        assertThat(read.after()).contains(new PlanApproved.Place("stage", 3));
        assertThat(read.skip().orElseThrow().people()).containsExactly("ada");
    }
}

package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each answer must be the same from the whole ledger and from a checkpoint. */
class TakeInsTest {
    private static final Instant LATER = Book.NOON.plusSeconds(3600);
    private static final OutsideState IMPORT = OutsideState.imported(Book.digest("upload"));

    private final Book book = new Book().add(Book.settings(1));
    private long orders;

    private void apply(Optional<OutsideState> outside) {
        run(ChangeEnded.End.APPLIED, OrderEffects.NONE, outside);
    }

    private void takeIn(long pullRequest) {
        apply(Optional.of(new OutsideState(Optional.of(Book.digest("object")), false, Optional.of(pullRequest))));
    }

    private static OrderEffects pullRequest(long number) {
        return OrderEffects.NONE.with(OrderEffects.Kind.PULL_REQUEST, Stream.of(Long.toString(number)));
    }

    private void resume(String stack) {
        intervene(InterventionRequest.Action.RESUME, stack);
    }

    private void intervene(InterventionRequest.Action action, String stack) {
        book.add(new Intervention(
                action,
                "ada",
                stack,
                Optional.empty(),
                new Intervention.Evidence.Tag(
                        new SignedTag("refs/tags/resume-" + book.entries.size(), Book.bytes("resume")))));
    }

    private void assertAwaited(Long... numbers) {
        assertThat(readers())
                .allSatisfy(reader -> assertThat(reader.awaited(Book.STACK)).containsExactly(numbers));
    }

    private void run(ChangeEnded.End end, OrderEffects effects, Optional<OutsideState> outside) {
        String uid = "change-" + ++orders;
        PlanApproved approved =
                CheckpointTest.order(uid, orders, Tier.HIGH, Optional.empty()).with(effects);
        book.add(approved)
                .add(new PodIntended(approved.place(), "pod"))
                .add(new ChangeEnded(
                        end,
                        new ChangeEnded.Subject("agents/" + uid, uid, 1),
                        Optional.of(new ChangeEnded.Order(approved.place(), approved.plan())),
                        Optional.of(new ChangeEnded.StateMove("lineage", orders, orders + 1)),
                        Optional.empty(),
                        "",
                        outside.filter(it -> !it.equals(IMPORT)).map(any -> "the outside state"),
                        Optional.empty(),
                        outside));
    }

    private List<History> histories() {
        book.add(Checkpoint.after(book.history(), "a".repeat(40), CheckpointNeeds.since(LATER)), LATER);
        return List.of(book.history(), ((Chain.Result.Sound) Chain.resume(book.entries.getLast())).history());
    }

    private List<TakeIns> readers() {
        return histories().stream().map(TakeIns::new).toList();
    }

    private void takeIn(long pullRequest, String block) {
        run(
                ChangeEnded.End.APPLIED,
                OrderEffects.NONE
                        .with(OrderEffects.Kind.STATE, Stream.of(OrderEffects.TAKE_IN))
                        .withAddresses(OrderEffects.Kind.CHANGED_OUTSIDE, Stream.of(block)),
                Optional.of(new OutsideState(Optional.of(Book.digest("object")), false, Optional.of(pullRequest))));
    }

    private void writtenOutside() {
        book.add(new BackendRecorded(
                Book.STACK,
                "s3://states/shop",
                List.of(),
                BackendMode.FOREIGN_WRITE,
                Optional.of(Book.digest("object"))));
    }

    private void assertOutside(String... writes) {
        assertThat(histories())
                .allSatisfy(history -> assertThat(OutsideWrites.of(history, Book.STACK))
                        .map(it -> it.status() + " " + it.pullRequest().orElse(0L) + " " + it.blocks())
                        .containsExactly(writes));
    }

    @Test
    void take_ins_outlast_a_resume_and_a_failed_apply_and_cover_the_writes_before_them() {
        writtenOutside();
        takeIn(12, "a.a[0]");
        resume(Book.STACK);
        run(ChangeEnded.End.FAILED, pullRequest(12), Optional.empty());
        takeIn(14, "b.b");
        writtenOutside();
        assertOutside("TAKEN_IN 12 [a.a]", "TAKEN_IN 14 [b.b]", "PENDING 0 []");
    }

    /** Such an apply gets its order only after the signers have removed {@code spec.backend}. */
    @Test
    void a_full_apply_that_was_ordered_after_a_write_ends_it() {
        writtenOutside();
        apply(Optional.empty());

        assertOutside();
    }

    @Test
    void a_write_during_an_apply_outlasts_that_apply() {
        PlanApproved approved = CheckpointTest.order("running", 1, Tier.HIGH, Optional.empty());
        book.add(approved).add(new PodIntended(approved.place(), "pod"));
        writtenOutside();
        book.add(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("agents/running", "running", 1),
                Optional.of(new ChangeEnded.Order(approved.place(), approved.plan())),
                Optional.empty(),
                Optional.empty(),
                ""));

        assertOutside("PENDING 0 []");
    }

    @Test
    void a_full_apply_ends_the_take_ins_before_it() {
        writtenOutside();
        takeIn(12, "a.a");
        apply(Optional.empty());
        apply(Optional.empty());
        assertOutside();
    }

    @Test
    void an_apply_that_undid_nothing_ends_every_wait_except_that_of_an_earlier_release() {
        takeIn(10);
        takeIn(12, "a.a");
        takeIn(14, "b.b");
        run(ChangeEnded.End.APPLIED, pullRequest(14), Optional.empty());
        assertAwaited(10L);
    }

    @Test
    void after_an_apply_that_undid_a_take_in_each_pull_request_ends_its_own_wait() {
        takeIn(12, "a.a");
        takeIn(14, "b.b");
        takeIn(16, "c.c");
        run(
                ChangeEnded.End.APPLIED,
                pullRequest(12).with(OrderEffects.Kind.UNDOES, Stream.of("agents/change-2")),
                Optional.empty());
        run(ChangeEnded.End.APPLIED, pullRequest(14), Optional.empty());
        assertAwaited(16L);
    }

    @Test
    void a_resume_after_a_lost_lock_leaves_the_wait() {
        takeIn(12);
        book.add(new BackendRecorded(
                Book.STACK, "s3://states/shop", List.of(), BackendMode.LOCK_LOST, Optional.empty()));
        resume(InterventionRequest.ALL_STACKS);
        resume(Book.STACK);

        assertAwaited(12L);
    }

    @Test
    void a_resume_that_ends_a_pause_leaves_the_wait() {
        takeIn(12);
        intervene(InterventionRequest.Action.PAUSE, InterventionRequest.ALL_STACKS);
        resume(Book.STACK);

        assertAwaited(12L);
    }

    @Test
    void a_second_resume_after_a_pause_ends_the_wait() {
        takeIn(12);
        intervene(InterventionRequest.Action.PAUSE, Book.STACK);
        resume(Book.STACK);
        resume(Book.STACK);

        assertAwaited();
    }

    @Test
    void a_failed_or_partial_apply_and_a_resume_of_other_stacks_do_not_end_the_wait() {
        takeIn(12);
        run(ChangeEnded.End.FAILED, pullRequest(12), Optional.empty());
        run(
                ChangeEnded.End.APPLIED,
                pullRequest(12).with(OrderEffects.Kind.PARTIAL, Stream.of(OrderEffects.TARGET)),
                Optional.empty());
        apply(Optional.of(IMPORT));
        resume("another");
        resume(InterventionRequest.ALL_STACKS);

        assertAwaited(12L);
    }

    @Test
    void each_named_pull_request_ends_its_own_wait() {
        takeIn(12);
        takeIn(14);
        run(ChangeEnded.End.APPLIED, pullRequest(14), Optional.empty());

        assertAwaited(12L);
    }

    @Test
    void the_wait_does_not_return_when_a_later_resume_replaces_the_one_that_ended_it() {
        takeIn(12);
        resume(Book.STACK);
        resume(InterventionRequest.ALL_STACKS);

        assertAwaited();
    }

    @Test
    void an_apply_that_the_attestor_let_pass_ends_the_wait() {
        takeIn(12);
        run(ChangeEnded.End.APPLIED, pullRequest(13), Optional.empty());

        assertAwaited();
    }

    @Test
    void the_import_stays_known_after_later_applies() {
        apply(Optional.of(IMPORT));
        apply(Optional.empty());
        apply(Optional.empty());

        assertThat(readers()).allSatisfy(reader -> {
            assertThat(reader.last(Book.STACK)).hasValue(new TakeIns.Named(4, Book.STACK, "agents/change-1", IMPORT));
            assertThat(reader.last("another")).isEmpty();
        });
    }

    @Test
    void a_take_in_replaces_the_import_and_can_name_a_missing_object() {
        OutsideState missing = new OutsideState(Optional.empty(), true, Optional.of(12L));
        apply(Optional.of(IMPORT));
        apply(Optional.of(missing));
        apply(Optional.empty());

        assertThat(readers())
                .allSatisfy(reader -> assertThat(reader.last(Book.STACK).map(TakeIns.Named::outside))
                        .hasValue(missing));
    }
}

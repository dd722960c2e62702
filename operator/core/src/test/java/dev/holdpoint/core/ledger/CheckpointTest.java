package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.InputVersions;
import dev.holdpoint.core.flow.StagingGate;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a checkpoint carries. A reader that starts at it must give the answers of the whole ledger. */
class CheckpointTest {

    private static final String COMMIT = "a".repeat(40);
    private static final Instant LATER = Book.NOON.plusSeconds(3600);
    private static final AutoApproval RULE = new AutoApproval("default", 1, "small", LATER);

    private final Book book = new Book()
            .add(new SettingsRecorded(new SettingsDocument(
                    new SettingsDocument.Id("InfrastructureStack", Book.STACK, 1), Book.bytes("{}"), List.of())));
    private long orders;

    static PlanApproved order(String uid, long order, Tier tier, Optional<AutoApproval> cover) {
        ApprovalStatement usual = Book.template(1);
        ApprovalStatement.Subject subject = usual.subject();
        ApprovalStatement template = new ApprovalStatement(
                new ApprovalStatement.Subject(
                        "agents", uid, uid, subject.repository(), subject.target(), subject.changeCommit()),
                1,
                tier,
                usual.pins(),
                usual.state(),
                new ApprovalStatement.Actions(0, 0, 0, tier == Tier.CRITICAL ? 1 : 0, 0),
                usual.expires(),
                0);
        return new PlanApproved(
                template,
                COMMIT,
                Book.place(order),
                new PlanApproved.Tally(Quorum.nobody(), List.of(), cover),
                Enclosed.of(Book.REVIEW));
    }

    private String run(ChangeEnded.End end, Tier tier, UnaryOperator<PlanApproved> more) {
        String uid = "change-" + ++orders;
        PlanApproved approved = more.apply(order(uid, orders, tier, Optional.of(RULE)));
        book.add(approved)
                .add(new PodIntended(approved.place(), "pod"))
                .add(new ChangeEnded(
                        end,
                        new ChangeEnded.Subject("agents/" + uid, uid, 1),
                        Optional.of(new ChangeEnded.Order(approved.place(), approved.plan())),
                        Optional.of(new ChangeEnded.StateMove("lineage", orders, orders + 1)),
                        Optional.empty(),
                        ""));
        return uid;
    }

    private void apply(int changes) {
        for (int i = 0; i < changes; i++) {
            run(ChangeEnded.End.APPLIED, Tier.NORMAL, it -> it);
        }
    }

    /** Appends a checkpoint, and returns the history of a reader that starts at it. */
    private History checkpoint(CheckpointNeeds needs) {
        book.add(Checkpoint.after(book.history(), COMMIT, needs), LATER);
        assertThat(book.verdict()).isEqualTo("sound");
        return ((Chain.Result.Sound) Chain.resume(book.entries.getLast())).history();
    }

    private History checkpoint() {
        return checkpoint(CheckpointNeeds.since(LATER));
    }

    private static Set<String> changes(History history) {
        return history.proven().stream().flatMap(it -> it.changeUid().stream()).collect(Collectors.toSet());
    }

    private static long uses(List<Proven> entries) {
        return entries.stream()
                .mapToLong(it -> it.omittedUses().getOrDefault(new Proven.Rule("default", "small"), 0)
                        + (it.fact() instanceof PlanApproved ? 1 : 0))
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 200})
    void of_any_number_of_applied_changes_it_carries_the_last(int applied) {
        apply(applied);
        History resumed = checkpoint();

        assertThat(resumed.entries())
                .extracting(Entry::kind)
                .containsExactly(
                        EntryKind.SETTINGS,
                        EntryKind.APPROVED,
                        EntryKind.INTENT,
                        EntryKind.APPLIED,
                        EntryKind.CHECKPOINT);
        assertThat(resumed.number()).isEqualTo(book.entries.size());
        assertThat(resumed.head()).isEqualTo(book.history().head());
        assertThat(resumed.lastOrder(Book.STACK)).isEqualTo(applied);
        assertThat(resumed.lastState(Book.STACK)).isEqualTo(book.history().lastState(Book.STACK));
        assertThat(resumed.settings("InfrastructureStack", Book.STACK)).isPresent();
        assertThat(uses(resumed.proven())).isEqualTo(applied);
        assertThat(book.history().proven()).hasSameSizeAs(book.entries);
    }

    @Test
    void a_rejection_is_carried_until_its_change_ends_even_if_the_attestor_calls_the_change_closed() {
        book.add(Book.vote("ada", Decision.APPROVE, 1))
                .add(Book.vote("ben", Decision.REJECT, 1))
                .add(Book.vote("cy", Decision.WITHDRAW, 1));
        apply(3);
        checkpoint();
        History resumed = checkpoint();
        book.add(Book.approved(1, 9, "ada"), LATER);

        assertThat(resumed.recorded(Book.UID, 1))
                .isEqualTo(new Recorded(resumed.recorded(Book.UID, 1).votes(), Set.of("ben"), Set.of("cy")));
        assertThat(resumed.isArchived(Book.UID, Book.NOON)).isFalse();
        assertThat(Chain.extend(resumed, List.of(book.entries.getLast()), Book::sealed))
                .isInstanceOfSatisfying(
                        Chain.Result.Broken.class,
                        it -> assertThat(it.why()).isEqualTo("the round was rejected by ben"));
    }

    @Test
    void an_older_change_that_it_neither_carries_nor_lists_as_open_has_ended() {
        apply(2);
        History resumed = checkpoint(new CheckpointNeeds(LATER, Set.of("waiting"), Set.of(), Set.of(), Set.of()));

        assertThat(resumed.isArchived("change-1", Book.NOON)).isTrue();
        assertThat(resumed.ended("change-2")).isTrue();
        assertThat(resumed.isArchived("waiting", Book.NOON)).isFalse();
        assertThat(resumed.isArchived("new", LATER)).isFalse();
    }

    @Test
    void the_head_of_an_open_plan_keeps_its_baseline_and_its_count_of_uses() {
        apply(4);
        book.add(Book.settings(1));
        Sha256 planned = book.history().head();
        apply(4);
        CheckpointNeeds needs = new CheckpointNeeds(LATER, Set.of(), Set.of(), Set.of(planned), Set.of());
        checkpoint(needs);
        History resumed = checkpoint(needs);

        List<Proven> then = Proven.upTo(resumed.proven(), planned).orElseThrow();
        assertThat(changes(resumed)).containsOnly("change-4", "change-8");
        assertThat(StackApply.of(then, Book.STACK).getLast().change()).isEqualTo("agents/change-4");
        assertThat(uses(then)).isEqualTo(4);
        assertThat(uses(resumed.proven())).isEqualTo(8);
    }

    @Test
    void an_open_auto_approval_has_all_earlier_uses_before_it() {
        apply(3);
        book.add(order("open", ++orders, Tier.NORMAL, Optional.of(RULE)));
        apply(1);

        assertThat(uses(checkpoint().proven().stream()
                        .takeWhile(it -> !it.changeUid().equals(Optional.of("open")))
                        .toList()))
                .isEqualTo(3);
    }

    @Test
    void it_carries_the_last_loss_of_data_allowed_providers_and_the_orders_since_the_last_apply() {
        run(ChangeEnded.End.APPLIED, Tier.CRITICAL, it -> it);
        String loss = run(ChangeEnded.End.APPLIED, Tier.CRITICAL, it -> it);
        ProviderPermission permission = new ProviderPermission(
                List.of("registry.example/a/b"),
                "ada",
                new Origin("claude", Set.of()),
                new ProviderPermission.ByTag(new SignedTag("refs/tags/allow", Book.bytes("tag"))));
        String allowed = run(ChangeEnded.End.APPLIED, Tier.NORMAL, it -> it.with(permission));
        run(ChangeEnded.End.APPLIED, Tier.NORMAL, it -> it.with(permission));
        String applied = run(ChangeEnded.End.APPLIED, Tier.NORMAL, it -> it);
        String failed = run(ChangeEnded.End.FAILED, Tier.NORMAL, it -> it);
        History resumed = checkpoint();

        assertThat(changes(resumed)).containsOnly(loss, allowed, applied, failed);
        assertThat(ProviderPermission.recorded(resumed.proven(), Book.STACK)).containsExactly("registry.example/a/b");
        assertThat(StackApply.unbroken(resumed, Book.STACK))
                .extracting(StackApply::change)
                .containsExactly("agents/" + applied, "agents/" + failed);
    }

    @Test
    void it_carries_named_changes_remembered_heads_and_all_entries_since_its_horizon() {
        apply(2);
        Sha256 remembered = book.history().head();
        apply(2);
        book.add(Book.ended(ChangeEnded.End.WITHDRAWN, ""), LATER);
        History resumed =
                checkpoint(new CheckpointNeeds(LATER, Set.of(), Set.of("change-1"), Set.of(), Set.of(remembered)));

        assertThat(changes(resumed)).containsOnly("change-1", "change-2", "change-4", Book.UID);
        assertThat(resumed.contains(remembered)).isTrue();
    }

    @Test
    void a_signed_checkpoint_that_leaves_out_a_rejection_fails_the_replay() {
        book.add(Book.vote("ben", Decision.REJECT, 1));
        apply(1);
        Checkpoint honest = Checkpoint.after(book.history(), COMMIT, CheckpointNeeds.since(LATER));
        Checkpoint.Contents contents = honest.contents().orElseThrow();
        List<Proven> carried =
                contents.carried().stream().filter(it -> it.poll().isEmpty()).toList();
        Map<String, byte[]> files = new HashMap<>(contents.files());
        files.put("carried-1.txt", CarriedEntries.render(carried));
        book.add(
                new Checkpoint(COMMIT, LATER, Optional.of(new Checkpoint.Contents(contents.needs(), carried, files))),
                LATER);

        assertThat(book.verdict())
                .isEqualTo(
                        "checkpoint.txt: the entries that it carries are not those that follow from the ledger before it");
    }

    @Test
    void its_horizon_never_goes_back() {
        checkpoint();
        book.add(Checkpoint.after(book.history(), COMMIT, CheckpointNeeds.since(Book.NOON)), LATER);

        assertThat(book.verdict()).contains("its horizon is before");
    }

    @Test
    void the_replay_of_everything_refuses_a_second_end_of_a_change_that_was_left_out() {
        book.add(Book.ended(ChangeEnded.End.WITHDRAWN, ""));
        apply(1);
        checkpoint();

        assertThat(book.add(Book.ended(ChangeEnded.End.EXPIRED, ""), LATER).verdict())
                .contains("the change had ended before");
    }

    @Test
    void a_history_stays_as_it_is_when_two_different_entries_are_added_to_it() {
        History before = book.history();
        History approved = Chain.expecting(before, Book.NOON, List.of(Book.vote("ada", Decision.APPROVE, 1)));
        History rejected = Chain.expecting(before, Book.NOON, List.of(Book.vote("ada", Decision.REJECT, 1)));

        assertThat(before.recorded(Book.UID, 1).votes()).isEmpty();
        assertThat(before.contains(approved.head())).isFalse();
        assertThat(approved.recorded(Book.UID, 1).rejected()).isEmpty();
        assertThat(rejected.recorded(Book.UID, 1).rejected()).containsOnly("ada");
        assertThat(rejected.contains(approved.head())).isFalse();
    }

    private String summed(OrderEffects.Kind kind, String value) {
        return run(ChangeEnded.End.APPLIED, Tier.NORMAL, it -> it.with(OrderEffects.NONE.with(kind, Stream.of(value))));
    }

    @Test
    void imports_used_lifts_and_the_baseline_before_a_targeted_apply_are_carried() {
        String first = summed(OrderEffects.Kind.CREATE, "server.a");
        String imports = summed(OrderEffects.Kind.IMPORT, "db");
        summed(OrderEffects.Kind.IMPORT, "db");
        String lifted = summed(OrderEffects.Kind.LIFT, OrderEffects.liftKey("db.a"));
        String baseline = summed(OrderEffects.Kind.UPDATE, "server.a");
        String targeted = summed(OrderEffects.Kind.PARTIAL, OrderEffects.TARGET);

        History resumed = checkpoint();

        assertThat(changes(resumed)).containsExactlyInAnyOrder(first, imports, lifted, baseline, targeted);
        for (History history : List.of(book.history(), resumed)) {
            OrderHistory past = new OrderHistory(history, Book.STACK, "next", LATER);
            EarlierOrders earlier = past.read(history.proven(), 1, 1000, any -> false);
            assertThat(earlier.imported()).contains(Set.of("db"));
            assertThat(earlier.unfinished())
                    .extracting(EarlierOrders.Unfinished::change)
                    .containsExactly("agents/" + targeted);
            assertThat(past.hasUsedLift("db.a", Instant.EPOCH)).isTrue();
            assertThat(past.hasUsedLift("db.a", LATER))
                    .as("a lift that was signed later")
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OrderEffects.TARGET, OrderEffects.REFRESH_ONLY})
    void a_partial_apply_never_satisfies_staging(String kind) {
        InputVersion module = new InputVersion("modules/db", "1", "1");
        Supplier<StagingGate> gate = () -> StagingGate.judge(
                List.of(module),
                StackApply.of(book.history().proven(), Book.STACK),
                any -> Optional.of(new InputVersions(List.of(module))),
                Duration.ZERO,
                LATER);

        summed(OrderEffects.Kind.PARTIAL, kind);
        assertThat(gate.get()).isInstanceOf(StagingGate.Waiting.class);
        apply(1);
        assertThat(gate.get()).isInstanceOf(StagingGate.Passed.class);
    }
}

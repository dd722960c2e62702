package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.StopView;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the attestor does about an approval, one effect at a time. */
@Tag("slow")
class AttestPerformerTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private JGitRepository repository;
    private InfrastructureChange change;

    @BeforeEach
    void approvedByAda() {
        world = new ShopWorld(folder);
        repository = world.git.repository();
        world.git.append(world.shop.vote("ada", "approve", 1));
        change = world.change(Phase.AwaitingApproval);
    }

    @AfterEach
    void close() {
        repository.close();
        world.close();
    }

    private Outcome numberOrder() {
        AttestorObservation seen = seen(world.shop.tag("ada", "approve", 1));
        return Observers.performer(world, any -> ledger(), List.of()).perform(new AttestStep.NumberOrder(), seen);
    }

    /** As the attestor has it, which has read all that is there now. */
    private Ledger ledger() {
        Ledger ledger = new GitLedger(repository, world.shop.root(), world.shop.key("attestor"));
        ledger.read(Optional.empty());
        return ledger;
    }

    private AttestorObservation seen(SignedTag... given) {
        return Observers.rendered(world, change, given);
    }

    private Optional<Long> order() {
        return world.context(change)
                .history()
                .order(ShopWorld.UID, 1, world.shop.template(1).pins().plan());
    }

    @Test
    void an_approval_gets_the_next_number_of_its_stack() {
        assertThat(numberOrder().trouble()).isEmpty();
        assertThat(order()).hasValue(1L);
    }

    @Test
    void what_another_stack_wrote_since_the_ledger_was_read_is_no_alarm_and_the_number_is_given_after_it() {
        world.neighbour("payments");
        AttestorObservation seen = seen(world.shop.tag("ada", "approve", 1));
        world.hasSeen("payments", world.git.append(ShopWorld.withdrawn("b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b61")));

        assertThat(Observers.performer(world, any -> ledger(), List.of())
                        .perform(new AttestStep.NumberOrder(), seen)
                        .trouble())
                .isEmpty();
        assertThat(order()).isEmpty();
        numberOrder();
        assertThat(order()).hasValue(1L);
    }

    /** A ledger that is rolled back to before a rejection must be noticed. */
    @Test
    void the_new_votes_of_a_round_are_recorded_in_one_push() {
        world.git.atServer("update-ref", "refs/heads/holdpoint-ledger", "refs/heads/holdpoint-ledger~1");
        AttestorObservation seen = seen(world.shop.tag("ada", "reject", 1), world.shop.tag("ada", "approve", 1));
        AtomicInteger pushes = new AtomicInteger();
        Ledger real = ledger();
        Ledger counted = new Ledger() {
            @Override
            public Ledger afresh() {
                throw new UnsupportedOperationException();
            }

            @Override
            public History read(Optional<Sha256> known) {
                return real.read(known);
            }

            @Override
            public Optional<History> append(History after, List<Draft> drafts) {
                pushes.incrementAndGet();
                return real.append(after, drafts);
            }

            @Override
            public Optional<History> checkpoint(Instant now, CheckpointNeeds needs) {
                return real.checkpoint(now, needs);
            }
        };

        Observers.performer(world, any -> counted, List.of()).perform(new AttestStep.RecordVotes(), seen);

        History after = ledger().read(Optional.empty());
        assertThat(pushes).hasValue(1);
        assertThat(after.recorded(ShopWorld.UID, 1).votes()).hasSize(2);
    }

    @Test
    void a_claim_that_skipped_numbers_leaves_later_orders_claimable() {
        world.state(status -> status.lastOrder = 1_000_000L);
        numberOrder();

        assertThat(order()).hasValue(1_000_001L);
    }

    @Test
    void what_people_approved_in_a_freeze_gets_its_number_when_it_is_over() {
        world.now = Instant.parse("2026-11-20T13:00:00Z");
        Outcome frozen = numberOrder();
        assertThat(frozen.trouble())
                .hasValue("approved, and not applied yet: changes are frozen: the sale; it opens at"
                        + " 2026-11-20T15:00:00Z");
        assertThat(frozen.until()).hasValue(Instant.parse("2026-11-20T15:00:00Z"));
        assertThat(order()).isEmpty();

        world.now = Instant.parse("2026-11-20T15:00:00Z");
        assertThat(numberOrder().trouble()).isEmpty();
        assertThat(order()).hasValue(1L);
    }

    @Test
    void no_order_rests_on_settings_that_are_not_in_the_ledger_yet() {
        world.kube
                .client()
                .resource(world.shop.signed(world.shop.policy(2), "ada", "ben"))
                .update();

        assertThat(numberOrder().trouble())
                .hasValueSatisfying(why -> assertThat(why).contains("are not those in the ledger"));
        assertThat(order()).isEmpty();
    }

    @Test
    void nor_on_settings_from_which_a_recorded_guard_is_missing() {
        world.git.append(world.shop.settings(world.shop.guard(1, "aws_db_instance.main"), "ada", "ben"));

        assertThat(numberOrder().trouble()).isPresent();
        assertThat(order()).isEmpty();
    }

    @Test
    void nothing_is_granted_while_a_rule_of_the_api_server_is_off_or_nobody_signed_for_the_release() {
        AttestorObservation seen = seen();
        Observers.Performer performer = Observers.performer(world, any -> null, List.of());
        world.saysOfRules("rule D2 did not deny");

        assertThatThrownBy(() -> performer.perform(new AttestStep.WriteGrant(7L), seen))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("rule D2 did not deny");
        assertThat(world.ports().grants().any(ShopWorld.UID)).isFalse();

        world.saysInstalled(new AdmissionHealth.Installed(Shop.RELEASE.image(), "f".repeat(64)));
        assertThatThrownBy(() -> performer.perform(new AttestStep.WriteGrant(7L), seen))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("ChangePolicy default is signed for other releases than the installed one");
        assertThat(world.ports().grants().any(ShopWorld.UID)).isFalse();

        world.saysInstalled(Shop.RELEASE);
        performer.perform(new AttestStep.WriteGrant(7L), seen);
        assertThat(world.ports().grants().any(ShopWorld.UID)).isTrue();
    }

    /** The message and the word say the same: what a machine reads is the word. */
    @Test
    void an_order_whose_engine_never_started_ends_as_nothing_done_and_a_vanished_one_as_unknown() {
        assertThat(failed(new ApplyRun.Gone("a-pod", ApplyRun.Gone.Claim.NONE), FlowPhase.APPROVED).result)
                .isEqualTo(OutcomeResult.NothingDone);
        assertThat(failed(new ApplyRun.Stuck("", "quota"), FlowPhase.APPROVED).result)
                .isEqualTo(OutcomeResult.NothingDone);
        assertThat(failed(new ApplyRun.Gone("a-pod", ApplyRun.Gone.Claim.NONE), FlowPhase.APPLYING).result)
                .isEqualTo(OutcomeResult.Unknown);
        assertThat(failed(new ApplyRun.Started("another-pod", Optional.empty()), FlowPhase.APPROVED).result)
                .isEqualTo(OutcomeResult.Unknown);
    }

    private OutcomeStatus failed(ApplyRun run, FlowPhase phase) {
        StopView stop = new StopView(Optional.empty(), false, new LazyFact<>(() -> false));
        AttestSnapshot snapshot = phase == FlowPhase.APPLYING
                ? new AttestSnapshot.Applying(Optional.of(7L), false, false, run, stop)
                : new AttestSnapshot.Ordered(
                        7,
                        StackMode.ENFORCE,
                        false,
                        0,
                        run,
                        Optional.of("a-pod"),
                        Optional.empty(),
                        Optional.empty(),
                        stop);
        AttestorObservation seen = new AttestorObservation.WithoutContext(snapshot, change);
        ChangeStatus status = new ChangeStatus();
        Observers.performer(
                        world,
                        any -> {
                            throw new IllegalStateException("nothing is appended here");
                        },
                        List.of())
                .perform(AttestFlow.decide(snapshot).step(), seen)
                .edit()
                .orElseThrow()
                .accept(status);
        return status.outcome;
    }

    @Test
    void a_grant_that_outlived_its_round_goes_though_no_scene_is_set() {
        change.getStatus().phase = Phase.Planning;
        change = world.kube.client().resource(change).updateStatus();
        world.ports().grants().write(new Grants.Grant(ShopWorld.UID, Shop.STACK, 1, Sha256.of(new byte[0])));
        AttestorObservation seen = Observers.withoutForge(
                        world,
                        new AttestorDependencies(
                                world.branches(),
                                new RoundReader(world.ports(), new RenderCache()),
                                new RunReports(),
                                new RoundJudge(OperatorSignatures::good),
                                new StopRequests(Forges.NONE, world.changes(), ShopWorld.CLOCK)))
                .observe(change, world.ports());
        AttestStep step = AttestFlow.decide(seen.snapshot()).step();
        assertThat(step).isEqualTo(new AttestStep.DropGrant());
        Observers.performer(world, any -> null, List.of()).perform(step, seen);

        assertThat(world.ports().grants().any(ShopWorld.UID)).isFalse();
    }
}

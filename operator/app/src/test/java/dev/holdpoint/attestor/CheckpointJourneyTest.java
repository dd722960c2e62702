package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.attestor.checkpoints.CheckpointWriter;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.branch.InputHistory;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.settings.HandBacks;
import dev.holdpoint.testing.LargeLedger;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real roles go on across a checkpoint that the attestor writes into a ledger of an earlier release. */
@Tag("slow")
@Tag("release")
class CheckpointJourneyTest {

    private static final String OTHER = "other";
    private static final Instant LATER = Shop.NOW.plus(Duration.ofHours(3));

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void open(@TempDir Path folder) {
        world = new ShopWorld(folder);
        InfrastructureStack other = world.shop.stack(1);
        other.getMetadata().setName(OTHER);
        other.getSpec().path = OTHER;
        world.git.append(world.shop.settings(other, "ada", "ben"));
        shop = new ShopAtWork(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private History ledger() {
        return world.ports().ledgers().apply(world.repository()).read(Optional.empty());
    }

    private void grow() {
        new LargeLedger(ledger(), world.shop.key("attestor"), Map.of("ada", world.shop.key("ada")))
                .append(world.git.server, List.of(OTHER), 128, false);
    }

    /** Hours later, when the cluster has a newer change. */
    private History checkpoint() {
        world.now = LATER;
        InfrastructureChange newer = new InfrastructureChange();
        newer.getMetadata().setNamespace("agents");
        newer.getMetadata().setName("newer");
        newer.getMetadata().setCreationTimestamp(LATER.toString());
        newer.setSpec(new ChangeSpec());
        newer.getSpec().stacks = List.of(OTHER);
        world.install(newer);
        Ledger ledger = new GitLedger(
                world.ports().repositories().apply(world.repository()), world.shop.root(), world.shop.key("attestor"));
        new CheckpointWriter(world.ports(), Lister.uncached(world.kube.client()), world.changes(), any -> ledger)
                .writeIfDue(world.repository());
        return ledger();
    }

    private void setPhase(Phase phase) {
        InfrastructureChange change = shop.change();
        change.getStatus().phase = phase;
        world.kube.client().resource(change).updateStatus();
    }

    @Test
    void a_short_ledger_gets_no_checkpoint() {
        assertThat(checkpoint().checkpoint()).isZero();
    }

    @Test
    void a_change_that_was_planned_before_a_checkpoint_is_applied_after_it_and_all_verifies() {
        world.git.append(ShopWorld.withdrawn("before"));
        shop.publish();
        grow();
        History after = checkpoint();
        assertThat(after.checkpoint()).isEqualTo(after.number()).isGreaterThan(128);
        assertThat(after.proven()).hasSizeLessThan(12);

        shop.vote("ada", 1, "approve");
        shop.attest();
        shop.name(ShopAtWork.POD);

        assertThat(shop.open(shop.assignment())).isInstanceOf(ApplyGate.Opening.Go.class);
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo",
                world.git.clone("audit").toString(),
                "--root",
                world.shop.root().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
        assertThat(verified.output())
                .contains("agents/other-1 ended as Applied", "SOUND: " + ledger().number() + " entries");
    }

    @Test
    void a_review_that_names_an_outside_write_raises_no_alarm_after_a_checkpoint() {
        world.git.append(backend(BackendMode.FOREIGN_WRITE), ShopWorld.withdrawn("planned-at"));
        shop.publish();
        assertThat(shop.change().getStatus().findings).extracting(it -> it.rule).contains("outside-write");
        world.git.append(backend(BackendMode.KEPT));
        grow();
        checkpoint();

        shop.vote("ada", 1, "approve");
        shop.attest();

        assertThat(shop.change().getStatus().phase)
                .as(shop.change().getStatus().message)
                .isEqualTo(Phase.Approved);
    }

    @Test
    void a_hand_back_that_ended_without_a_take_in_stays_ended_after_a_checkpoint() {
        InfrastructureStack observing = world.shop.stack(2);
        observing.getSpec().observe = new ObserveSpec();
        observing.getSpec().observe.backend = "s3";
        world.git.append(
                world.shop.settings(observing, "ada", "ben"),
                backend(BackendMode.KEPT),
                backend(BackendMode.RELEASED),
                world.shop.settings(world.shop.stack(3), "ada", "ben"));
        assertThat(HandBacks.isOpen(Shop.STACK, ledger().proven())).isTrue();
        world.git.append(backend(BackendMode.KEPT), backend(BackendMode.FOREIGN_WRITE));
        grow();

        History after = checkpoint();

        assertThat(after.checkpoint()).isPositive();
        assertThat(HandBacks.isOpen(Shop.STACK, after.proven())).isFalse();
    }

    private static Fact backend(BackendMode mode) {
        return new BackendRecorded(
                Shop.STACK, "s3://states/shop", List.of(), mode, Optional.of(Sha256.of(new byte[1])));
    }

    @Test
    void a_rejection_whose_tag_was_deleted_still_counts_after_a_checkpoint() {
        shop.publish();
        shop.vote("ada", 1, "reject");
        shop.attest();
        shop.deleteTheVote(1);
        grow();
        checkpoint();
        setPhase(Phase.AwaitingApproval);

        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Rejected);
        assertThat(ledger().lastOrder(Shop.STACK)).isZero();
    }

    @Test
    void a_finished_change_that_was_left_out_is_not_recorded_again_nor_revived_by_an_old_status() {
        world.git.append(ShopWorld.withdrawn("planned-at"));
        shop.publish();
        shop.withdraw();
        shop.control();
        shop.attest();
        shop.control();
        grow();
        world.hasSeen(Shop.STACK, ledger());
        History after = checkpoint();
        assertThat(after.ended(ShopWorld.UID)).isFalse();

        shop.attest();
        assertThat(ledger().head()).isEqualTo(after.head());

        setPhase(Phase.Refused);
        shop.attest();
        assertThat(world.context(shop.change()).hasEnded()).isTrue();
        assertThat(ledger().head()).isEqualTo(after.head());
    }

    @Test
    void no_checkpoint_is_written_into_a_ledger_that_was_rolled_back() {
        grow();
        world.hasSeen(Shop.STACK, world.git.append(ShopWorld.withdrawn("lost")));
        world.git.atServer("update-ref", RefNames.LEDGER, RefNames.LEDGER + "~1");

        assertThatThrownBy(this::checkpoint).isInstanceOf(Stalled.class).hasMessageContaining("rolled back");
    }

    @Test
    void a_finished_change_is_carried_while_its_authors_or_its_pull_request_matter() {
        Repository repository = world.ports().repositories().apply(world.repository());
        InfrastructureStack stack = world.ports().settings().stack(Shop.STACK).orElseThrow();
        applied("baseline", Shop.STACK, 1, "shop/first.tf");
        applied("shared", OTHER, 1, "shop/shared.tf");
        applied("unrelated", OTHER, 2, "other/main.tf");
        world.git.append(
                world.shop.vote("ada", "approve", world.shop.template("failed", "failed", 1)),
                ended("failed"),
                ended("pr-7-1-aaaaaaaa"),
                ended("pr-7-2-aaaaaaaa"),
                ended("gone"));
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/failed");
        grow();

        History after = checkpoint();

        assertThat(Stream.of("baseline", "shared", "unrelated", "failed", "pr-7-1-aaaaaaaa", "pr-7-2-aaaaaaaa", "gone")
                        .filter(after::ended))
                .containsExactly("baseline", "shared", "failed", "pr-7-2-aaaaaaaa");
        Refs refs = repository.fetch();
        AppliedCommit last = AppliedCommit.byStack(after, after.proven(), refs).get(Shop.STACK);
        assertThat(new InputHistory(
                                repository,
                                stack.getSpec(),
                                refs.at("refs/heads/main").orElseThrow())
                        .since(last, after)
                        .emails())
                .contains("claude@agents.shop.example");
    }

    private static Fact ended(String name) {
        return new ChangeEnded(
                ChangeEnded.End.EXPIRED,
                new ChangeEnded.Subject("agents/" + name, name, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    private void applied(String name, String stack, long order, String file) {
        Processes.must(world.clone, "sh", "-c", "echo 'locals {}' >" + file);
        world.commit("operator@holdpoint.invalid", name);
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
        world.shop.changeCommit = world.git.atServer("rev-parse", "main");
        ApprovalStatement template = world.shop.template(name, name, 1);
        PlanApproved.Place place = new PlanApproved.Place(stack, order);
        world.git.append(
                world.shop.vote("ada", "approve", template),
                new PlanApproved(
                        template,
                        Shop.PREVIEW,
                        place,
                        new PlanApproved.Tally(new Quorum(1, 1, false), List.of("ada")),
                        Enclosed.of(Shop.REVIEW)),
                new PodIntended(place, "pod"),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/" + name, name, 1),
                        Optional.of(new ChangeEnded.Order(place, template.pins().plan())),
                        Optional.empty(),
                        Optional.of(world.shop.changeCommit),
                        ""));
    }
}

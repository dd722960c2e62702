package dev.holdpoint.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.cli.admin.SettingsInGit;
import dev.holdpoint.cli.doctor.SettingsProblem;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.EntryKind;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.settings.AutoApprovalHistory;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.LiftHistory;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A forge is set back, and the signers continue with the real command, attestor, controller and apply gate. */
@Tag("slow")
@Tag("release")
class LedgerGapTest {
    private static final String UNTIL = "2026-11-25T00:00:00Z";
    private static final Instant LATER = Shop.NOW.plus(Duration.ofMinutes(10));

    private final KubernetesSerialization yaml = new KubernetesSerialization();
    private final List<String> said = new ArrayList<>();

    @TempDir
    private Path home;

    private ShopWorld world;
    private Shop shop;
    private Ledger ledger;
    private String backup;

    @BeforeEach
    void anInstallation() throws Exception {
        world = new ShopWorld(home);
        shop = world.shop;
        ledger = new GitLedger(repository(), shop.root(), shop.key("attestor"));
        Files.createDirectories(home.resolve("config/settings"));
        for (HasMetadata object :
                List.<HasMetadata>of(shop.roster(1), shop.repository(1, "attestor"), shop.policy(1), shop.stack(1))) {
            Files.writeString(file(object.getKind()), yaml.asYaml(shop.signed(object, "ada", "ben")));
        }
        world.hasSeen(Shop.STACK, history());
        backUp();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private Repository repository() {
        return world.ports().repositories().apply(world.repository());
    }

    private Path file(String kind) {
        return home.resolve("config/settings/" + kind + ".yaml");
    }

    /** Verified and audited from the first entry, as by `holdpoint verify`. */
    private History history() {
        return source().ledger(world.repository()).history();
    }

    private RecoverySource source() {
        return new RecoverySource(
                shop.root(),
                Optional.of(world.git.server.toString()),
                Optional.empty(),
                any -> null,
                (repository, backend) -> null,
                Cipher.NONE);
    }

    private void backUp() {
        backup = world.git.atServer("rev-parse", RefNames.LEDGER);
    }

    private void append(Fact... facts) {
        world.hasSeen(
                Shop.STACK,
                ledger.append(
                                ledger.read(Optional.empty()),
                                Stream.of(facts)
                                        .map(it -> Ledger.Draft.of(world.now, it))
                                        .toList())
                        .orElseThrow());
    }

    private void restore() {
        append(ShopWorld.withdrawn(UUID.randomUUID().toString()));
        reconcile();
        world.git.atServer("update-ref", RefNames.LEDGER, backup);
        world.now = LATER;
        reconcile();
    }

    private void reconcile() {
        new SettingsRecorder(
                        world.kube.client(),
                        world.ports(),
                        any -> ledger,
                        new PendingSettings(new CanonicalSettings(), shop.root()))
                .record();
        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
    }

    private void apply(HasMetadata object, String... signers) {
        HasMetadata stored = world.kube.client().resource(object).get();
        if (stored == null) {
            world.install(shop.signed(object, signers));
        } else {
            ObjectNode next = yaml.convertValue(stored, ObjectNode.class);
            next.set(
                    "spec",
                    yaml.convertValue(shop.signed(object, signers), ObjectNode.class)
                            .get("spec"));
            world.kube
                    .client()
                    .resource(yaml.convertValue(next, object.getClass()))
                    .update();
        }
        reconcile();
    }

    private ChangeRepository prepare() throws Exception {
        new SameClusterTakeover(world.kube.client(), new InstallFolder(home.resolve("config")), said::add)
                .prepare(source(), false, "");
        return (ChangeRepository) SettingsFile.read("", Files.readString(file("ChangeRepository")))
                .getFirst();
    }

    private void takeOver() throws Exception {
        restore();
        apply(prepare(), "ada", "ben");
        assertThat(refusal()).isEmpty();
        assertThat(history().gaps()).hasSize(1);
    }

    private String refusal() {
        return Takeovers.refusal(world.repository().getStatus()).orElse("");
    }

    @Test
    void a_restarted_operator_reports_the_loss_until_the_branch_is_pushed_back() {
        append(ShopWorld.withdrawn("lost"));
        String complete = world.git.atServer("rev-parse", RefNames.LEDGER);
        Sha256 head = history().head();
        world.git.atServer("update-ref", RefNames.LEDGER, backup);
        reconcile();

        assertThat(SettingsProblem.of(world.repository()).orElseThrow().cause())
                .isEqualTo(SettingsProblem.Cause.STOPPED);
        assertThat(world.repository().getStatus().message).contains("verify --head " + head.hex(), "git push --force");
        assertThat(world.git.atServer("rev-parse", RefNames.LEDGER)).isEqualTo(backup);

        world.git.atServer("update-ref", RefNames.LEDGER, complete);
        reconcile();
        assertThat(SettingsProblem.of(world.repository())).isEmpty();
        assertThatThrownBy(this::prepare).hasMessageContaining("nothing to take over");
    }

    @Test
    void a_withdrawn_approval_applies_nothing() throws Exception {
        ShopAtWork work = new ShopAtWork(world);
        work.approve();
        work.name(ShopAtWork.POD);
        RunApi.Assignment assignment = work.assignment();
        backUp();
        work.vote("ada", 2, "withdraw");
        work.attest();
        work.deleteTheVote(2);
        takeOver();

        assertThat(work.open(assignment))
                .isInstanceOfSatisfying(
                        ApplyGate.Opening.Stop.class,
                        stop -> assertThat(stop.why()).contains("has ended"));
        assertThat(work.state().lastOrder()).isZero();
    }

    @Test
    void an_open_change_ends_although_the_ledger_has_no_entry_of_it() throws Exception {
        ShopAtWork work = new ShopAtWork(world);
        work.publish();
        takeOver();
        work.vote("ada", 1, "approve");
        work.attest();
        // The first controller caches the settings for a moment.
        new ShopAtWork(world).control();

        assertThat(work.change().getStatus().phase).isEqualTo(Phase.Expired);
        assertThat(work.change().getStatus().message).contains("the ledger lost entries");
        assertThat(history().entries().getLast().kind()).isEqualTo(EntryKind.TAKEOVER);
    }

    @Test
    void no_reader_accepts_an_order_on_an_approval_from_before_the_gap() throws Exception {
        append(shop.vote("ada", "approve", 1));
        backUp();
        takeOver();
        assertThatThrownBy(() -> append(shop.approved(1, 1, "ada"))).hasMessageContaining("had ended before");
    }

    @Test
    void a_narrower_guard_waits_a_whole_day_after_the_gap() throws Exception {
        shop.adjust = SettingsInGit::optIn;
        apply(shop.repository(2, "attestor"), "ada", "ben");
        SettingsInGit git = new SettingsInGit(world);
        git.merge(shop.guard(1, "a.b", "c.d"), "ada", "ben");
        git.deliver();
        git.merge(shop.guard(2, "a.b"), "ada", "ben");
        git.deliver();
        assertThat(git.undelivered())
                .singleElement()
                .asString()
                .contains(Shop.NOW.plus(Duration.ofDays(1)).toString());
        backUp();

        takeOver();
        git.deliver();

        assertThat(git.undelivered())
                .singleElement()
                .asString()
                .contains(LATER.plus(Duration.ofDays(1)).toString());
    }

    private ApproverRoster withoutBensKey(long version) {
        ApproverRoster roster = shop.roster(version);
        roster.getSpec().people.stream()
                .filter(it -> it.name.equals("ben"))
                .forEach(it ->
                        it.keys.getFirst().publicKey = shop.key("mallory").key().line());
        return roster;
    }

    @Test
    void a_removed_signer_cannot_sign_the_takeover() throws Exception {
        apply(withoutBensKey(2), "ada", "ben");
        restore();
        apply(prepare(), "ada", "ben");
        assertThat(refusal()).contains("signatures of the cluster's roster");
        assertThat(world.git.atServer("rev-parse", RefNames.LEDGER)).isEqualTo(backup);

        // Nor can an attestor that records it before the lost roster.
        Ledger fresh = ledger.afresh();
        List<Ledger.Draft> early = Stream.of(
                        shop.settings(world.repository(), "ada", "ben"),
                        shop.settings(withoutBensKey(2), "ada", "ben"),
                        Takeovers.gap(world.repository().getSpec()).orElseThrow())
                .map(it -> Ledger.Draft.of(LATER, it))
                .toList();
        assertThatThrownBy(() -> fresh.append(fresh.read(Optional.empty()), early))
                .hasMessageContaining("takeover.txt");

        apply(world.repository(), "ada", "mallory");
        assertThat(SettingsProblem.of(world.repository())).isEmpty();
        assertThat(SettingsSet.of(history()).has(withoutBensKey(2))).isTrue();
    }

    @Test
    void a_removed_signer_cannot_replace_the_lost_roster() throws Exception {
        apply(withoutBensKey(2), "ada", "ben");
        restore();
        ChangeRepository takeover = prepare();
        apply(shop.roster(3), "ada", "ben");
        apply(takeover, "ada", "ben");
        assertThat(refusal()).contains("never in force");
        assertThat(history().gaps()).isEmpty();
    }

    private DeletionGuard lifted(long version, String until) {
        DeletionGuard guard = shop.guard(version, "db.main");
        GuardLift lift = new GuardLift();
        lift.address = "db.main";
        lift.until = until;
        guard.getSpec().lifts = List.of(lift);
        return guard;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lifts_and_auto_approval_rules_are_void_until_they_are_signed_with_another_end(boolean survived)
            throws Exception {
        apply(lifted(1, UNTIL), "ada", "ben");
        apply(shop.standing(2, UNTIL, 3), "ada", "ben");
        assertThat(permissions(1)).isEqualTo(2);
        if (survived) {
            backUp();
        }
        takeOver();
        assertThat(permissions(1)).isZero();

        apply(lifted(2, UNTIL), "ada", "ben");
        apply(shop.standing(3, UNTIL, 3), "ada", "ben");
        assertThat(permissions(2)).isZero();

        apply(lifted(3, "2026-11-26T00:00:00Z"), "ada", "ben");
        apply(shop.standing(4, "2026-11-26T00:00:00Z", 3), "ada", "ben");
        assertThat(permissions(3)).isEqualTo(2);
    }

    private int permissions(long guardVersion) {
        History history = history();
        return LiftHistory.of(history, shop.guard(guardVersion)).size()
                + AutoApprovalHistory.of(
                                history.proven(), shop.policy(1).getMetadata().getName(), guardVersion + 1)
                        .size();
    }

    @Test
    void only_a_resume_from_after_the_gap_counts_also_after_a_checkpoint() throws Exception {
        Sha256 old = history().head();
        takeOver();
        world.now = LATER.plus(Duration.ofDays(2));
        append(ShopWorld.withdrawn("later"));
        assertThat(ledger.checkpoint(world.now, new CheckpointNeeds(world.now, Set.of(), Set.of(), Set.of(), Set.of())))
                .isPresent();

        for (History history : List.of(history(), ledger.afresh().read(Optional.empty()))) {
            Interventions interventions = new Interventions(history);
            assertThat(interventions.pause(Shop.STACK).orElseThrow().words())
                    .isEqualTo("the takeover in ledger entry 2000 paused all applies");
            assertThat(interventions.isCurrent(resume(old))).isFalse();
            assertThat(interventions.isCurrent(resume(history.head()))).isTrue();
        }
    }

    private static InterventionRequest resume(Sha256 anchor) {
        return new InterventionRequest(InterventionRequest.Action.RESUME, Shop.STACK, anchor, "");
    }

    @Test
    void a_lost_apply_leaves_its_state_as_the_floor_and_no_baseline() throws Exception {
        world.stored("{\"version\":4,\"lineage\":\"one\",\"serial\":7,\"resources\":[]}");
        takeOver();
        History history = history();

        assertThat(said).anyMatch(it -> it.contains("serial 7; the ledger has lost the end of order 1"));
        assertThat(history.lastOrder(Shop.STACK)).isEqualTo(1);
        assertThat(history.lastState(Shop.STACK).orElseThrow().serialAfter()).isEqualTo(7);
        assertThat(AppliedCommit.byStack(history, history.proven(), repository().fetch())
                        .get(Shop.STACK)
                        .in(repository(), world.git.atServer("rev-parse", "main")))
                .isEmpty();
    }

    @Test
    void a_takeover_waits_for_locks_and_covers_no_second_loss() throws Exception {
        takeOver();
        restore();
        assertThat(refusal()).contains("does not name the lost entry");
        assertThat(history().gaps()).isEmpty();

        ChangeRepository second = prepare();
        StateStore states = world.ports().stateStore();
        StackState held = states.claim(
                        states.find(Shop.STACK).orElseThrow(), new StateStore.Claim("pod", 1, "agents/x"))
                .orElseThrow();
        assertThatThrownBy(this::prepare).hasMessageContaining("is locked");
        apply(second, "ada", "ben");
        assertThat(refusal()).contains("is locked");
        states.release(held, "pod", true);
        reconcile();
        assertThat(refusal()).contains("does not name the current state");

        apply(prepare(), "ada", "ben");
        assertThat(history().number()).isEqualTo(4000);
        assertThat(states.find(Shop.STACK).orElseThrow().getStatus().unmerged).isNull();
    }

    @Test
    void the_attestor_can_neither_invent_a_gap_nor_leave_out_a_signed_one() throws Exception {
        restore();
        ChangeRepository takeover = prepare();
        ledger = ledger.afresh();
        assertThatThrownBy(() -> append(Takeovers.gap(takeover.getSpec()).orElseThrow()))
                .hasMessageContaining("no signed version");
        assertThatThrownBy(() -> append(shop.settings(takeover, "ada", "ben"), shop.vote("ada", "approve", 1)))
                .hasMessageContaining("must be recorded first");
    }

    @Test
    void the_folder_gets_no_settings_that_only_a_status_calls_signed() {
        restore();
        apply(withoutBensKey(2), "mallory");
        ApproverRoster planted = world.ports().settings().rosters().getFirst();
        planted.getStatus().inForce = 2L;
        world.kube.client().resource(planted).updateStatus();
        assertThatThrownBy(this::prepare).hasMessageContaining("cannot be verified");
    }

    @Test
    void an_applied_change_that_is_not_merged_says_so_and_keeps_its_branch() throws Exception {
        ShopAtWork work = new ShopAtWork(world);
        work.approve();
        InfrastructureChange change = work.change();
        change.getStatus().phase = Phase.Applied;
        world.kube.client().resource(change).updateStatus();
        takeOver();
        // The first controller caches the settings for a moment.
        new ShopAtWork(world).control();
        assertThat(work.change().getStatus().message).contains("not merged");
        assertThat(world.git.atServer("branch")).contains("more-memory");
    }
}

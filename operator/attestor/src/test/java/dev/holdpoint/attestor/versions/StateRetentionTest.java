package dev.holdpoint.attestor.versions;

import static dev.holdpoint.testing.StoredHistory.empty;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StateRetentionSpec;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHistory;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.retention.KubeRetention;
import dev.holdpoint.testing.MemoryCopyStore;
import dev.holdpoint.testing.Shop;
import dev.holdpoint.testing.StoredHistory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The attestor marks and retention deletes, with real signed settings, ledger and copies. */
@Tag("promise")
final class StateRetentionTest {
    private final Cipher cipher = HybridCipher.of(CipherKeys.OPENSSL, CipherKeys.PUBLIC);
    private final MemoryCopyStore bucket = new MemoryCopyStore();

    @TempDir
    Path folder;

    private ShopWorld world;
    private StoredHistory shop;
    private KubeStateVersions versions;
    private CopyArchive archive;
    private Optional<CopyArchive> copies = Optional.empty();
    private VersionExpirySchedule schedule;
    private KubeRetention retention;

    /** Serials 2, 4 and 6 are final, and only 2 has a copy. */
    @BeforeEach
    void threeApplies() {
        world = new ShopWorld(folder);
        shop = new StoredHistory(world.kube.client(), cipher, Shop.STACK);
        versions = new KubeStateVersions(world.kube.client(), cipher);
        archive = new CopyArchive(bucket, world.shop.key("attestor").key()::equals);
        schedule = new VersionExpirySchedule(
                Lister.uncached(world.kube.client()),
                world.ports().clock(),
                world.ports().steady(),
                new ExpiredVersionMarker(world.ports(), world.changes(), versions, any -> copies),
                Runnable::run);
        retention = new KubeRetention(world.kube.client(), world.ports().clock(), 200_000_000);
        shop.apply("agents/one", empty(1), empty(2));
        StateVersion copied = shop.state().getStatus().current;
        archive.write(
                StateIdentity.of(Shop.STACK, copied),
                versions.firstPart(copied.secrets),
                new CopyArchive.Keys(cipher, world.shop.key("attestor")),
                world.now,
                Duration.ofDays(30));
        shop.apply("agents/two", empty(3), empty(4));
        shop.apply("agents/three", empty(5), empty(6));
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ChangePolicy policy(int keepDays) {
        ChangePolicy policy = world.shop.policy(2);
        policy.getSpec().stateRetention = new StateRetentionSpec();
        policy.getSpec().stateRetention.keepVersions = 1;
        policy.getSpec().stateRetention.keepDays = keepDays;
        policy.getSpec().stateRetention.keepIntermediateHours = 24;
        return policy;
    }

    private void replace(HasMetadata object) {
        world.kube.client().resource(object).delete();
        world.install(object);
    }

    private void withCopies() {
        copies = Optional.of(archive);
    }

    private void optIn() {
        inForce(policy(10));
    }

    private void inForce(HasMetadata settings) {
        world.git.append(world.shop.settings(settings, "ada", "ben"));
        replace(world.shop.signed(settings, "ada", "ben"));
    }

    private StateHistory history() {
        return versions.list(shop.state());
    }

    private void markAfter(Duration time) {
        world.now = world.now.plus(time);
        schedule.run();
    }

    private List<Long> serialsAfterRetention() {
        retention.look();
        world.now = world.now.plus(KubeRetention.GRACE);
        retention.look();
        return history().versions().stream()
                .map(version -> version.serial().orElse(-1L))
                .sorted()
                .toList();
    }

    private List<Long> serialsAfter(Duration time) {
        markAfter(time);
        return serialsAfterRetention();
    }

    private InfrastructureChange restoring(List<String> secrets) {
        InfrastructureChange change = world.change(Phase.AwaitingApproval);
        change.getSpec().source.state = new StateSource();
        change.getSpec().source.state.secrets = secrets;
        return world.kube.client().resource(change).update();
    }

    @Test
    void intermediate_versions_go_first_and_final_ones_only_with_a_copy() {
        optIn();
        withCopies();
        shop.undescribed(empty(0));

        assertThat(serialsAfter(Duration.ofHours(23))).containsExactly(-1L, 1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(serialsAfter(Duration.ofHours(1))).containsExactly(-1L, 2L, 4L, 6L);

        bucket.setDown(true);
        assertThat(serialsAfter(Duration.ofDays(10))).containsExactly(-1L, 2L, 4L, 6L);

        bucket.setDown(false);
        assertThat(serialsAfter(ExpiredVersionMarker.AGAIN)).containsExactly(-1L, 4L, 6L);
    }

    @Test
    void nothing_expires_without_a_signed_opt_in() {
        assertThat(serialsAfter(Duration.ofDays(999))).hasSize(6);

        replace(world.shop.signed(policy(0), "ada"));
        assertThat(serialsAfter(Duration.ofDays(1))).hasSize(6);
    }

    @Test
    void without_copies_final_versions_stay_and_an_idle_stack_is_not_listed_again() {
        optIn();
        assertThat(serialsAfter(Duration.ofDays(999))).containsExactly(2L, 4L, 6L);

        List<String> requests = new ArrayList<>();
        world.kube.whenAsked(requests::add);
        markAfter(Duration.ofDays(999));
        assertThat(requests).isNotEmpty().noneMatch(request -> request.contains("/secrets"));
    }

    @Test
    void a_restore_that_opens_after_the_mark_keeps_its_version_and_its_candidate() {
        optIn();
        List<String> named =
                new ArrayList<>(history().withSerial(3).orElseThrow().secrets());
        named.addAll(shop.candidate(empty(7)));
        markAfter(Duration.ofDays(999));

        InfrastructureChange restore = restoring(named);
        assertThat(serialsAfterRetention()).containsExactly(2L, 3L, 4L, 6L);
        assertThat(history().candidates()).hasSize(1);

        world.kube.client().resource(restore).delete();
        assertThat(serialsAfterRetention()).containsExactly(2L, 4L, 6L);
        assertThat(history().candidates()).isEmpty();
    }

    @Test
    void an_open_change_keeps_the_final_version_that_it_may_have_read() {
        optIn();
        withCopies();
        InfrastructureChange open = world.change(Phase.AwaitingApproval);
        assertThat(serialsAfter(Duration.ofDays(11))).containsExactly(2L, 4L, 6L);

        world.kube.client().resource(open).delete();
        assertThat(serialsAfter(ExpiredVersionMarker.AGAIN)).containsExactly(4L, 6L);
    }

    @Test
    void a_mark_is_void_after_another_apply_and_on_the_current_version() {
        optIn();
        markAfter(Duration.ofDays(2));
        shop.apply("agents/four", empty(7));
        assertThat(serialsAfterRetention()).hasSize(7);

        versions.markExpired(
                Shop.STACK,
                Set.copyOf(shop.state().getStatus().current.secrets),
                shop.state().getStatus().fence);
        serialsAfterRetention();
        assertThat(versions.read(history().current().orElseThrow())).asString().isEqualTo(empty(7));
    }

    @Test
    void a_serial_at_which_the_ledger_ends_an_apply_counts_as_final_also_before_a_checkpoint() {
        PlanApproved.Place place = new PlanApproved.Place(Shop.STACK, 1);
        world.git.append(
                world.shop.vote("ada", "approve", 1),
                world.shop.approved(1, 1, "ada"),
                new PodIntended(place, "a-pod"),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/more-memory", ShopWorld.UID, 1),
                        Optional.of(new ChangeEnded.Order(
                                place, world.shop.template(1).pins().plan())),
                        Optional.of(new ChangeEnded.StateMove("a-lineage", 2, 3)),
                        Optional.empty(),
                        "applied"));
        PlanApproved.Place next = new PlanApproved.Place(Shop.STACK, 2);
        world.git.append(
                world.shop.covered(
                        world.shop.template("next", "next", 1), 2, new AutoApproval("default", 1, "any", Shop.NOW)),
                new PodIntended(next, "a-pod"),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/next", "next", 1),
                        Optional.of(new ChangeEnded.Order(
                                next, world.shop.template(1).pins().plan())),
                        Optional.of(new ChangeEnded.StateMove("a-lineage", 4, 6)),
                        Optional.empty(),
                        "applied"));
        assertThat(world.git.checkpoint(Shop.NOW.plusSeconds(1)).ended(ShopWorld.UID))
                .isFalse();
        optIn();

        assertThat(serialsAfter(Duration.ofDays(999))).containsExactly(2L, 3L, 4L, 6L);
    }

    @Test
    void an_unused_version_does_not_inherit_the_serial_of_an_expired_one() {
        optIn();
        StateVersion six = shop.state().getStatus().current;
        shop.apply("agents/lost-its-lock", empty(7) + "\n");
        var rewound = shop.state();
        rewound.getStatus().current = six;
        world.kube.client().resource(rewound).updateStatus();
        shop.apply("agents/five", empty(7), empty(8));

        assertThat(serialsAfter(Duration.ofDays(999))).containsExactly(2L, 4L, 6L, 7L, 7L, 8L);
        assertThat(versions.read(history().withSerial(7).orElseThrow()))
                .asString()
                .isEqualTo(empty(7));
    }

    @Test
    void opting_out_takes_the_marks_back() {
        optIn();
        markAfter(Duration.ofDays(2));

        inForce(world.shop.policy(3));

        assertThat(serialsAfter(Duration.ofMinutes(1))).hasSize(6);
    }
}

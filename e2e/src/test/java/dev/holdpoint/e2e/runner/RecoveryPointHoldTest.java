package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RecoveryPointState;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Derivation;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.rds.model.DBSnapshot;

/**
 * The real operator and attestor against moto. The stored plan has no AWS resources, so the test adds the database to what is
 * derived from it.
 */
class RecoveryPointHoldTest {
    private static MotoAccount aws;

    @TempDir
    Path folder;

    private ShopRecoveryPoints cloud;
    private ShopWorld world;
    private RecoveryPointLookups lookups;
    private ShopAtWork roles;

    @BeforeAll
    static void start() throws IOException {
        aws = new MotoAccount();
    }

    @AfterAll
    static void stop() {
        if (aws != null) {
            aws.close();
        }
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void publish(DataResource database, boolean backupRole) {
        cloud = new ShopRecoveryPoints(aws);
        world = new ShopWorld(folder, destroying(database));
        InfrastructureStack stack = world.shop.stack(2);
        stack.getSpec().recoveryPoints = ShopRecoveryPoints.spec(backupRole);
        world.git.append(world.shop.settings(stack, "ada", "ben"));
        stack.setMetadata(world.kube.client().resource(stack).require().getMetadata());
        world.kube.client().resource(stack).update();
        lookups = cloud.lookups();
        roles = new ShopAtWork(world, Shop.NOW, lookups);
        roles.publish();
        poll();
    }

    private static Derivation destroying(DataResource database) {
        Derivation real = new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules());
        return (Derivation) Proxy.newProxyInstance(
                Derivation.class.getClassLoader(), new Class<?>[] {Derivation.class}, (proxy, method, given) -> {
                    Object answer = method.invoke(real, given);
                    return answer instanceof Derived it
                            ? new Derived(
                                    it.verdict(),
                                    it.quorum(),
                                    it.cover(),
                                    it.actions(),
                                    it.imported(),
                                    it.review(),
                                    it.planJson(),
                                    new RecoveryNeeds(List.of(database), Set.of(database.arn())))
                            : answer;
                });
    }

    private void poll() {
        cloud.poll(roles::attest);
    }

    private void approve() {
        roles.vote("ada", 1, "approve");
        poll();
    }

    private ChangeStatus status() {
        return roles.change().getStatus();
    }

    private History ledger() {
        return world.context(roles.change()).history();
    }

    private String comment() {
        return new PullRequestText(roles.change()).comment("", Optional.empty(), "", "", 60_000);
    }

    private void assertHeld(RecoveryPointState state, String nextActor, String words) {
        assertThat(ledger().lastOrder(Shop.STACK)).isZero();
        assertThat(status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(status().recoveryPoints).extracting(it -> it.state).containsExactly(state);
        assertThat(status().message).contains(words);
        assertThat(status().nextActor).isEqualTo(nextActor);
    }

    private static UnaryOperator<RecoveryPoint> manualOnesAre(RecoveryPoint.State state) {
        return it -> it.state() == RecoveryPoint.State.AVAILABLE
                ? new RecoveryPoint(it.arn(), it.name(), state, it.taken(), it.dependsOn())
                : it;
    }

    @Test
    void a_database_with_only_automatic_snapshots_gets_no_order_until_holdpoint_has_taken_a_manual_one() {
        DataResource orders = aws.database("orders");
        publish(orders, true);
        assertThat(comment()).contains("`aws_db_instance.orders`", "only automatic backups", "after approval");
        assertThat(aws.snapshots("orders", "automated")).isNotEmpty();
        assertThat(aws.snapshots("orders", "manual")).as("before approval").isEmpty();

        cloud.shown = manualOnesAre(RecoveryPoint.State.IN_PROGRESS);
        approve();
        poll();
        assertHeld(RecoveryPointState.InProgress, "holdpoint", "is being taken");

        cloud.shown = UnaryOperator.identity();
        poll();
        assertThat(status().phase).as(status().message).isEqualTo(Phase.Approved);
        List<DBSnapshot> manual = aws.snapshots("orders", "manual");
        assertThat(manual).hasSize(1);
        String arn = manual.getFirst().dbSnapshotArn();
        assertThat(arn).matches(".*:snapshot:holdpoint-orders-[a-z0-9]{12}-1");
        assertThat(comment()).contains(arn);
        assertThat(ledger().approval(new PlanApproved.Place(Shop.STACK, 1))
                        .orElseThrow()
                        .recovery())
                .extracting(it -> it.resource() + " " + it.id() + " " + it.point())
                .containsExactly(orders.arn() + " " + orders.id() + " " + arn);

        lookups = cloud.lookups();
        roles = new ShopAtWork(world, Shop.NOW, lookups);
        roles.name(ShopAtWork.POD);
        assertThat(ledger().intent(Shop.STACK, 1)).as("before a second look").isEmpty();
        poll();
        assertThat(ledger().intent(Shop.STACK, 1)).contains(ShopAtWork.POD);
    }

    @Test
    void without_a_backup_role_the_order_waits_for_a_person_and_the_pod_for_a_point_that_is_still_good() {
        publish(aws.database("carts"), false);
        cloud.failure = Optional.of(new Unavailable("rds:DescribeDBInstances got no answer"));
        approve();
        assertHeld(RecoveryPointState.Unknown, "holdpoint", "got no answer");

        cloud.failure = Optional.empty();
        poll();
        assertHeld(RecoveryPointState.Missing, "platform", "Take a manual snapshot");
        assertThat(aws.snapshots("carts", "manual")).isEmpty();

        aws.rds.createDBSnapshot(it -> it.dbInstanceIdentifier("carts").dbSnapshotIdentifier("by-hand"));
        poll();
        assertThat(status().phase).as(status().message).isEqualTo(Phase.Approved);

        aws.rds.deleteDBSnapshot(it -> it.dbSnapshotIdentifier("by-hand"));
        roles.name(ShopAtWork.POD);
        poll();
        assertThat(status().message).contains("not released", "no longer available");

        roles = new ShopAtWork(world, Shop.NOW.plus(Duration.ofHours(3)), lookups);
        poll();
        assertThat(status().message).contains("not released", "too old");
        assertThat(ledger().intent(Shop.STACK, 1)).isEmpty();
    }

    @Test
    void failed_snapshots_are_repeated_three_times_and_a_sensitive_name_is_published_nowhere() {
        DataResource real = aws.database("project-x");
        publish(
                new DataResource(real.kind(), "aws_db_instance.main", real.arn(), real.region(), real.id(), true),
                true);
        cloud.shown = manualOnesAre(RecoveryPoint.State.UNUSABLE);
        approve();
        assertHeld(RecoveryPointState.InProgress, "holdpoint", "(sensitive) is being taken");
        for (int i = 0; i < 4; i++) {
            poll();
        }
        assertHeld(RecoveryPointState.Missing, "platform", "takes no more");
        assertThat(aws.snapshots("project-x", "manual")).hasSize(3);

        cloud.shown = UnaryOperator.identity();
        poll();
        roles.name(ShopAtWork.POD);
        poll();
        assertThat(ledger().intent(Shop.STACK, 1)).contains(ShopAtWork.POD);
        assertThat(comment()).contains("(sensitive)").doesNotContain("project-x");
        assertThat(world.git.atServer("log", "-p", "holdpoint-ledger"))
                .contains("Recovery-Point: (sensitive)")
                .doesNotContain("project-x");
    }
}

package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.GitShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pushed commits that remove resources or protection, planned by the real engine. */
final class UnappliedDeletionTest {
    private static final String MAIN_TF = "shop/main.tf";
    private static final String PROTECTED = "lifecycle { prevent_destroy = true }";
    private static final String CONFIGURATION = """
            resource "terraform_data" "database" {
              %s
            }
            resource "terraform_data" "web" {
              count = 12
            }
            """.formatted(PROTECTED);

    private static String state;

    @TempDir
    Path folder;

    private ShopWorld world;
    private ShopAtWork roles;
    private BaseBranchShop shop;
    private byte[] rendered;

    @BeforeAll
    static void apply(@TempDir Path laptop) throws IOException {
        Files.writeString(laptop.resolve("main.tf"), CONFIGURATION);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        state = Tofu.run(laptop, "state", "pull");
    }

    @BeforeEach
    void open() throws IOException {
        GitShop git = new GitShop(Files.createDirectory(folder.resolve("world")));
        git.shop.adjust = BaseBranchShop::withTrigger;
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
        shop = new BaseBranchShop(world, roles);
        shop.push("ada", MAIN_TF, CONFIGURATION);
        shop.recordApply();
        world.stored(state);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void a_deletion_is_reviewed_and_reaches_the_engine() {
        ChangeStatus status = planned(CONFIGURATION.replace("12", "11"));

        assertThat(status.phase).as(status.message).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.review()).contains("1 to destroy", "terraform_data.web[11]");
        roles.render(this::render);
        roles.vote("ada", 1, "approve");
        roles.attest();
        roles.name(ShopAtWork.POD);
        ApplyGate gate =
                roles.gate(roles.with(world.ports().plans(), world.ports().stateStore()), roles.assignment(), () -> {});
        assertThat(gate.open(rendered)).isInstanceOf(ApplyGate.Opening.Go.class);
    }

    @Test
    void mass_destruction_stays_refused() {
        ChangeStatus status = planned(CONFIGURATION.replace("12", "0"));

        assertThat(status.phase).isEqualTo(Phase.Refused);
        assertThat(status.findings)
                .extracting(finding -> finding.rule)
                .contains("mass-destroy")
                .doesNotContain("undeclared-effect");
    }

    @Test
    void a_removed_prevent_destroy_is_found_by_comparing_with_the_applied_commit() {
        planned(CONFIGURATION.replace(PROTECTED, ""));

        assertThat(shop.review()).contains("prevent_destroy", "terraform_data.database");
    }

    private ChangeStatus planned(String configuration) {
        shop.push("ben", MAIN_TF, configuration);
        shop.opened();
        roles.plan(given -> run(RunKind.PLAN, given), this::render);
        return roles.change().getStatus();
    }

    private Delivery render(Assignment given) {
        Delivery.Rendered product = (Delivery.Rendered) run(RunKind.RENDER, given);
        rendered = product.json();
        return product;
    }

    private Delivery run(RunKind kind, Assignment given) {
        return ShopEngine.run(folder, kind, given, given.state(), given.plan());
    }
}

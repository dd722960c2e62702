package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Stage;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Removes and moves resources, from each refusal through its lift to the apply. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@InPodLane
final class RemovalRunTest {
    private static final String SERVERS = MaintainedShop.SERVERS;
    private static final String ORDERS = "resource \"terraform_data\" \"data_orders\" {}\n";
    private static final String BUCKET = "resource \"terraform_data\" \"data_bucket\" {}\n";
    private static final String OTHER = "billing";

    private MaintainedShop team;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        team = new MaintainedShop(folder, stack -> {});
        team.plan(SERVERS + ORDERS + BUCKET);
        team.apply();
    }

    @AfterEach
    void close() {
        team.close();
    }

    @Test
    void a_production_bucket_without_a_backup_is_destroyed_after_24_hours() throws Exception {
        assertThat(team.plan(SERVERS + ORDERS)).startsWith("Refused");
        assertThat(team.lift("", "--no-backup").output()).contains("this change destroys terraform_data.data_bucket");
        assertThat(team.lift("n\nOnly thumbnails\nn\n").output()).contains("nothing was signed");
        assertThat(team.lift("n\nOnly thumbnails\ny\n").output())
                .contains("data_bucket: DESTROY", "The lift is in force", "24 hours after");

        team.pass(Duration.ofHours(24).minusMinutes(2));
        assertThat(team.plan(SERVERS + ORDERS))
                .startsWith("Refused")
                .contains("counts after 24 hours, because this is production");
        assertThat(team.plan(SERVERS + ORDERS)).startsWith("AwaitingApproval Critical");
        assertThat(team.shop.review()).contains("No backup exists", "Only thumbnails");
        team.apply();

        assertThat(team.shop.state()).doesNotContain("data_bucket");
        assertThat(team.shop.world.git.atServer("log", "-p", "holdpoint-ledger"))
                .contains("no-backup\tterraform_data.data_bucket");
    }

    @Test
    void a_database_moves_to_another_stack_where_it_counts_as_imported() throws Exception {
        addStack();
        String id = new ObjectMapper()
                .readTree(team.shop.state())
                .at("/resources/1/instances/0/attributes/id")
                .asText();
        String imported = ORDERS + "import {\n  to = terraform_data.data_orders\n  id = \"" + id + "\"\n}\n";
        String forgotten = SERVERS + BUCKET
                + "removed {\n  from = terraform_data.data_orders\n  lifecycle { destroy = false }\n}\n";
        assertThat(team.plan(forgotten)).startsWith("Refused");
        assertThat(team.lift("y\n").output())
                .contains("remove it from the state", "The lift is in force")
                .doesNotContain("backup");
        assertThat(team.plan(SERVERS + BUCKET)).as("the lift allows no destroy").contains("refuse guarded");
        assertThat(team.plan(forgotten)).startsWith("AwaitingApproval Critical");
        team.apply();
        assertThat(team.shop.state()).doesNotContain(id);
        assertThat(team.plan(SERVERS + BUCKET + imported))
                .as("its lift is used up, so it could come back")
                .startsWith("AwaitingApproval Normal");

        assertThat(team.plan(OTHER, imported, spec -> {})).startsWith("AwaitingApproval Normal");
        team.apply();

        assertThat(team.plan(OTHER, SERVERS, spec -> {})).startsWith("Refused");
        String digest =
                team.lift("", "--data-not-needed=A copy").output().replaceFirst("(?s).*add --confirm (\\w+).*", "$1");
        assertThat(team.lift("", "--confirm=0" + digest, "--data-not-needed=A copy")
                        .output())
                .contains("these are other lifts");
        assertThat(team.settings.folder().guards().resolve(OTHER + ".yaml")).doesNotExist();
        assertThat(team.lift("", "--confirm=" + digest, "--data-not-needed=A copy")
                        .output())
                .contains("The lift is in force");
        assertThat(team.plan(OTHER, SERVERS, spec -> {})).startsWith("Refused").contains("may have imported it");
    }

    /** A development stack without a guard. */
    private void addStack() throws IOException {
        ShopWorld world = team.shop.world;
        new BaseBranchShop(world, team.shop.roles).push("ada", OTHER + "/main.tf", "locals {}\n");
        world.neighbour(OTHER);
        InfrastructureStack stack = world.ports().settings().stack(OTHER).orElseThrow();
        stack.getSpec().path = OTHER;
        stack.getSpec().stage = Stage.Development;
        world.kube.client().resource(world.shop.signed(stack, "ada")).update();
        TextFile.write(
                team.settings.folder().stacks().resolve(OTHER + ".yaml"),
                SettingsYaml.document(List.of(), stack.getKind(), OTHER, stack.getSpec()));
    }

    @Test
    void a_rename_needs_no_lift_but_emptying_the_stack_is_refused() {
        assertThat(team.plan(SERVERS + BUCKET + ORDERS.replace("orders", "orders_eu")
                        + "moved {\n  from = terraform_data.data_orders\n  to = terraform_data.data_orders_eu\n}\n"))
                .startsWith("AwaitingApproval Normal");
        assertThat(team.plan(ORDERS + BUCKET)).startsWith("Refused").contains("most of a production stack");
    }
}

package dev.holdpoint.cli.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.KnownFolders;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two people must sign settings here. {@code SoloGuardLiftTest} has one person, from the refusal to the apply. */
@Tag("slow")
@Tag("release")
final class GuardLiftCommandTest {
    private static final String GUARD = "shop-data";
    private static final String DATABASE = "aws_db_instance.orders[\"eu west\"]";
    private static final String ANSWERS = "orders-last\r\n2026-11-20T11:00:00.123000+01:00\r\nnow\r\n";

    private ShopWorld world;
    private GuardedShop shop;
    private TestUser ben;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        world = new ShopWorld(folder);
        world.stored("""
                {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61", "outputs": {},
                 "resources": [{"mode": "managed", "type": "aws_db_instance", "name": "orders",
                  "provider": "provider[\\"registry.opentofu.org/hashicorp/aws\\"]",
                  "instances": [{"index_key": "eu west", "attributes": {"id": "orders"}}]},
                  {"mode": "managed", "type": "aws_cloudformation_stack", "name": "shop",
                   "instances": [{"index_key": "eu", "attributes": {"id": "shop"}}]}]}""");
        ben = new TestUser(folder.resolve("ben")).withKey(world.shop.keyFile("ben"), "id_ed25519");
        shop = new GuardedShop(
                        world,
                        new TestUser(folder.resolve("ada's home")).withKey(world.shop.keyFile("ada"), "id_ed25519"))
                .install(world.shop.signed(
                        world.shop.guard(1, "aws_db_instance.*", "aws_cloudformation_stack.shop"), "ada", "ben"));
    }

    @AfterEach
    void close() {
        world.close();
    }

    private DeletionGuard applied() {
        return world.ports().settings().guards(Shop.STACK).getFirst();
    }

    private Cli complete(Cli first) throws IOException {
        Cli signed = Cli.run(
                new SettingsSignCommand("ssh-keygen", ben.at(world.now, "").environment()),
                Pasted.arguments(first.output(), "settings sign"));
        assertThat(signed.exit()).as(signed.output()).isZero();
        return shop.lift("", Pasted.arguments(first.output(), "guard lift"));
    }

    @Test
    void the_printed_commands_collect_the_second_signature_and_apply_the_lift() throws IOException {
        Files.writeString(shop.file(), "\uFEFF" + Files.readString(shop.file()).replace("\n", "\r\n"));
        Cli first = shop.lift(
                ANSWERS, Pasted.arguments(CommandText.lift(GUARD, DATABASE).orElseThrow(), "guard lift"));
        assertThat(first.output())
                .contains("1 more signature is needed, by any of ben")
                .doesNotContain("24 hours");
        assertThat(first.exit()).isEqualTo(Exit.HUMANS);
        assertThat(applied().getSpec().version).isEqualTo(1);

        assertThat(complete(first).output()).contains("The lift is in force");
        assertThat(applied().getStatus().lifted).containsExactly(DATABASE);
        assertThat(applied().getSpec().lifts.getFirst().backup.taken).isEqualTo("2026-11-20T10:00:00Z");
        assertThat(shop.file()).content().contains("# Our data.\r\n");

        assertThat(shop.lift("", GUARD, DATABASE).exit()).as("repeated").isZero();
        assertThat(applied().getSpec().version).isEqualTo(2);
    }

    @Test
    void a_recovery_point_replaces_the_backup_and_an_address_outside_the_state_is_reported() throws IOException {
        new BaseBranchShop(world, new ShopAtWork(world)).signStack(stack -> {
            stack.recoveryPoints = new RecoveryPointsSpec();
            stack.recoveryPoints.maxAgeHours = 2;
            stack.recoveryPoints.readRole = "arn:aws:iam::123456789012:role/read";
        });
        Cli first = shop.lift("", GUARD, "aws_db_instance.orders");
        assertThat(first.output()).contains("waits for a recovery point", "Signed version 2");
        assertThat(complete(first).output()).contains("has no aws_db_instance.orders", "instance key");
    }

    @Test
    void bad_input_leaves_the_file_as_it_was() throws IOException {
        String before = Files.readString(shop.file());
        assertBad("--backup, --taken and --restored", "", GUARD, DATABASE);
        assertBad("automatic backup", "arn:aws:rds:eu-west-1:1:snapshot:rds:orders\n", GUARD, DATABASE);
        assertBad("last three days", "last\n2026-11-01T00:00Z\nnow\n", GUARD, DATABASE);
        assertBad("'yesterday' is not a time: expected a date", "last\nyesterday\n", GUARD, DATABASE);
        assertBad("seven days", ANSWERS, GUARD, DATABASE, "--until", "2027-01-01T00:00Z");
        assertBad("no DeletionGuard shop", ANSWERS, "shop", DATABASE);
        assertBad("not the address of one resource", ANSWERS, GUARD, "aws_db_instance.*");
        assertBad("does not cover", ANSWERS, GUARD, "aws_s3_bucket.logs");
        assertBad(
                "ask ada or ben",
                ANSWERS,
                GUARD,
                DATABASE,
                "--key",
                world.shop.keyFile("mallory").toString());
        assertThat(shop.file()).hasContent(before);
    }

    @Test
    void edits_that_somebody_else_made_are_not_signed_unseen() throws IOException {
        String next = Files.readString(shop.file()).replace("version: 1", "version: 2");
        Files.writeString(shop.file(), next.replace("aws_db_instance.*", "aws_db_instance.orders"));
        assertBad("differs from version 1", ANSWERS, GUARD, DATABASE);

        Files.writeString(
                shop.file(), next + "  lifts: [{address: aws_db_instance.users, until: '2026-11-21T00:00:00Z'}]\n");
        assertBad("not signed: aws_db_instance.users", ANSWERS, GUARD, DATABASE);
        assertThat(shop.lift("", GUARD, "aws_db_instance.users", "--no-backup").output())
                .contains("nothing was signed");
        assertThat(shop.lift("y\n", GUARD, "aws_db_instance.users", "--no-backup")
                        .output())
                .contains("by any of ben");
    }

    @Test
    void a_folder_elsewhere_is_found_once_it_is_remembered() throws IOException {
        Path moved = Files.move(shop.folder().root(), shop.user().home().resolve("platform"));
        assertBad("--dir", ANSWERS, GUARD, DATABASE);
        assertThat(new KnownFolders(shop.user().at(world.now, "").environment()).remember(moved))
                .isEmpty();
        assertThat(shop.lift(ANSWERS, GUARD, DATABASE).output()).contains("Signed version 2", "Version 2 in " + moved);
    }

    private void assertBad(String message, String typed, String... arguments) throws IOException {
        Cli cli = shop.lift(typed, arguments);
        assertThat(cli.output()).contains(message);
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void a_second_lift_of_the_same_address_is_not_signed_unseen() throws IOException {
        complete(shop.lift(ANSWERS, GUARD, DATABASE));
        Files.writeString(
                shop.file(),
                Files.readString(shop.file())
                        .replace("version: 2", "version: 3")
                        .replace(
                                "  lifts:",
                                "  lifts:\n  - {address: '" + DATABASE + "', until: '2026-11-26T00:00:00Z'}"));
        assertBad("lifts that you have not signed", "y\n", GUARD, DATABASE);
    }

    @Test
    void a_table_in_a_template_is_lifted_through_the_guard_on_its_stack() throws IOException {
        String table = "aws_cloudformation_stack.shop[\"eu\"].aws_dynamodb_table.1Orders";

        Cli first = shop.lift(
                ANSWERS, Pasted.arguments(CommandText.lift(GUARD, table).orElseThrow(), "guard lift"));

        assertThat(complete(first).output()).contains("The lift is in force");
        assertThat(applied().getStatus().lifted).containsExactly(table);
    }
}

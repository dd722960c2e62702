package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackInventory;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.follow.ReadyCommand;
import dev.holdpoint.cli.follow.ResourcesCommand;
import dev.holdpoint.cli.follow.StatusCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.controller.housekeeping.InventoryPublisher;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The diffs, errors and inventory that an agent gets from a real engine's runs have no planted secret. */
class AgentViewRunTest {
    private static final String SECRET = "plum-horse";
    private static final String CONFIGURATION = """
        resource "terraform_data" "database" {
          input = sensitive(strrev("esroh-mulp"))
        }
        resource "terraform_data" "web" {
          input = "small"
        }
        output "login" {
          value     = terraform_data.database.input
          sensitive = true
        }
        """;

    private RealEngineShop shop;
    private String cluster;

    @BeforeEach
    void anAppliedStack(@TempDir Path folder) throws Exception {
        shop = new RealEngineShop(folder, stack -> {
            stack.drafts = new DraftsSpec();
            stack.publishInventory = true;
        });
        cluster = "--kubeconfig=" + StateCli.on(shop.world.kube, folder).kubeconfig();
        shop.ask(RealEngineShop.newFile(CONFIGURATION));
        shop.plan();
        assertThat(run(new StatusCommand(), "--diff")).contains("\"small\"", "(sensitive)");
        assertThat(shop.startApply().get()).isZero();
        shop.settle();
        assertThat(shop.state()).contains(SECRET);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void a_draft_shows_its_diff_and_the_declaration_that_it_needs() {
        draft(CONFIGURATION.replace("\"web\"", "\"worker\"").replace("small", "large"));
        shop.plan();

        assertThat(run(new StatusCommand(), "--diff"))
                .contains("terraform_data.web will be destroyed", "\"large\"", "--expect create=1 --expect delete=1");
        assertThat(run(new StatusCommand(), "--resource=terraform_data.worker"))
                .contains("\"large\"")
                .doesNotContain("web will be destroyed");
        assertThat(run(new StatusCommand(), "--resource=terraform_data.w"))
                .contains("has no resource terraform_data.w");
    }

    @Test
    void a_draft_that_unmasks_a_secret_shows_no_value_until_it_is_ready() {
        String unmasked = "locals { loud = upper(strrev(nonsensitive(terraform_data.database.input))) }\n";
        for (String broken : List.of("input = { a = 1 }[local.loud]", "inptu = local.loud")) {
            draft(CONFIGURATION + unmasked + "resource \"terraform_data\" \"copy\" { " + broken + " }\n");
            shop.roles.planOnly(given -> shop.product(RunKind.PLAN, given));
            assertThat(run(new StatusCommand()))
                    .contains("shop/more.tf:12", broken.startsWith("inptu") ? "Did you mean \"input\"" : "withheld");
        }
        draft(CONFIGURATION + unmasked + """
        resource "terraform_data" "copy" {
          for_each = toset([local.loud])
          input    = each.key
        }
        """);
        shop.plan();

        assertThat(run(new StatusCommand(), "--diff"))
                .contains(
                        "Values are withheld", "nonsensitive()", "terraform_data.copy[\"(withheld)\"] will be created");
        assertThat(everythingReadable()).doesNotContain("ESROH", SECRET);

        run(new ReadyCommand(), "--wait=0");
        shop.roles.control();
        assertThat(shop.status().round).isOne();
        assertThat(run(new StatusCommand(), "--diff")).contains("AwaitingApproval", "ESROH");
    }

    @Test
    void a_refused_change_with_a_new_read_has_no_diff_in_its_status() {
        draft(CONFIGURATION
                .replace("\"web\"", "\"copy\"")
                .replace("\"small\"", "upper(strrev(nonsensitive(terraform_data.database.input)))"));
        shop.roles.setDraft(false);
        shop.plan();

        assertThat(run(new StatusCommand(), "--diff"))
                .contains("Refused", "only in the review")
                .doesNotContain("ESROH");
    }

    @Test
    void the_inventory_is_listed_without_the_state_and_ends_with_the_opt_in() throws Exception {
        KubernetesClient client = shop.world.kube.client();
        InventoryPublisher publisher =
                new InventoryPublisher(client, Lister.uncached(client), shop.world.ports(), new MemoryBudget());
        assertThat(Cli.run(new ResourcesCommand(), cluster).output()).contains("has not listed");
        publisher.publish();
        int secretsRead = shop.world.kube.secretsGivenOut().size();

        publisher.publish();
        assertThat(Cli.run(new ResourcesCommand(), cluster).output())
                .contains("terraform_data.database", "terraform_data.web", "Outputs: login")
                .doesNotContain("withheld");
        assertThat(shop.world.kube.secretsGivenOut()).hasSize(secretsRead);
        assertThat(everythingReadable()).contains("StackInventory").doesNotContain(SECRET);

        draft(CONFIGURATION + "resource \"terraform_data\" \"api\" {}\n");
        shop.plan();
        run(new ReadyCommand(), "--wait=0");
        shop.roles.control();
        assertThat(shop.startApply().get()).isZero();
        shop.settle();
        publisher.publish();
        assertThat(Cli.run(new ResourcesCommand(), "--filter=API", cluster).output())
                .contains("terraform_data.api")
                .doesNotContain("database");

        shop.world.signStack(stack -> stack.publishInventory = null);
        publisher.publish();
        assertThat(client.resources(StackInventory.class).list().getItems()).isEmpty();
        assertThat(Cli.run(new ResourcesCommand(), cluster).output()).contains("does not publish");

        InfrastructureStack unsigned =
                client.resources(InfrastructureStack.class).withName(Shop.STACK).require();
        unsigned.getSpec().publishInventory = true;
        client.resource(unsigned).update();
        publisher.publish();
        assertThat(client.resources(StackInventory.class).list().getItems()).isEmpty();
    }

    private void draft(String configuration) {
        shop.world.runs.sights.clear();
        shop.ask(RealEngineShop.newFile(configuration).andThen(spec -> {
            spec.source.files.getFirst().operation = EditOperation.Replace;
            spec.draft = true;
        }));
    }

    private String run(Object command, String... options) {
        String output = Cli.run(
                        command,
                        Stream.concat(
                                        Stream.of(
                                                ChangeIds.of(shop.roles.change())
                                                        .toString(),
                                                cluster),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .output();
        assertThat(output).doesNotContain(SECRET);
        return output;
    }

    private String everythingReadable() {
        return shop.world.kube.readable()
                + shop.world.git.atServer("cat-file", "--batch-all-objects", "--batch", "--buffer");
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.LocalModules;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BaseBranchShop;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A comment by an eligible person allows a commit with a new capability to be planned. */
@ExtendWith(GiteaExtension.class)
final class GiteaPermissionTest extends OnTriggeredStack {

    GiteaPermissionTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Test
    void a_pull_request_with_a_computed_path_is_planned_after_the_comment() throws IOException {
        install(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
            }
        });
        cloneAs("dora")
                .commit(FILE, "locals { key = file(uuidv5(\"url\", \"KEY\")) }\n")
                .push(BRANCH);
        long number = hosted.open("dora", BRANCH, "Read the key", "It is needed.");
        nextChange();
        shop.roles.control();
        sync();
        String commit = shop.status().permission.commit;
        assertThat(shop.comment())
                .contains("Waiting for permission to plan", "shop/more.tf:1", "/holdpoint allow " + commit);

        assertThat(reply("dora", number, "/holdpoint allow " + commit)).contains("Only a person who may approve");
        assertThat(reply("carl", number, "/holdpoint allow " + commit.substring(0, 12)))
                .contains("all 40 digits");
        shop.roles.control();
        assertThat(shop.world.runs.sights).isEmpty();

        assertThat(reply("carl", number, "/holdpoint allow " + commit)).contains("will be planned");
        publish();

        assertThat(shop.status().tier).isEqualTo(TierName.High);
        assertThat(hosted.comments(number).getFirst())
                .contains("Waiting for approval", "`carl` allowed", "capability-file-read");
    }

    private long openWithNewProvider(int edition) throws IOException {
        install(settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().edition = edition;
            }
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
                stack.getSpec().capabilities.newProviders = Permission.Ask;
                stack.getSpec().providerDownloads = new ProviderDownloads();
            }
        });
        cloneAs("dora")
                .commit(FILE, "terraform {\n required_providers {\n dns = { source = \"acme/dns\" }\n }\n}\n")
                .push(BRANCH);
        long number = hosted.open("dora", BRANCH, "Manage DNS", "It is needed.");
        nextChange();
        shop.roles.control();
        sync();
        assertThat(shop.comment()).contains("the provider \"acme/dns\" is new");
        return number;
    }

    private String verifiedLedger() {
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo=" + shop.world.git.clone("audit"),
                "--root=" + shop.world.shop.root().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
        return verified.output();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_permission_for_a_provider_is_kept_on_a_new_base_and_the_ledger_names_its_commit(boolean byComment)
            throws IOException {
        long number = openWithNewProvider(2);
        String first = shop.status().permission.commit;
        BaseBranchShop people = new BaseBranchShop(shop.world, shop.roles);
        String name = ChangeIds.of(shop.roles.change()).toString();
        if (byComment) {
            assertThat(reply("carl", number, "/holdpoint allow " + first)).contains("will be planned");
        } else {
            people.allow("ada", "holdpoint/" + name + "/allow/" + first.substring(0, 12) + "/ada", first);
        }

        people.push("ben", "shop/other.tf", "locals { other = 1 }\n");
        publish();
        assertThat(shop.status().branch.changeCommit).isNotEqualTo(first);
        shop.roles.vote("ada", 1, "approve");
        shop.roles.vote("ben", 1, "approve");
        attestUntil("the approval", () -> shop.status().phase == Phase.Approved);

        assertThat(verifiedLedger()).contains("allowed the provider acme/dns in the earlier commit " + first);
    }

    @Test
    void the_attestor_reads_the_comment_that_allows_a_provider_and_records_it() throws IOException {
        long number = openWithNewProvider(1);
        // The first commit stands for that of another stack.
        String command = "/holdpoint allow " + "a".repeat(40) + " " + shop.status().permission.commit;
        hosted.comment("dora", number, command);
        long comment = hosted.comment("carl", number, command);
        assertThat(replyTo(number, comment)).contains("will be planned");
        publish();

        hosted.editComment("ben", number, comment, command + " please");
        shop.roles.vote("ada", 1, "approve");
        shop.roles.vote("ben", 1, "approve");
        shop.roles.attest();
        assertThat(shop.status().message).contains("no valid permission for the provider acme/dns");

        hosted.comment("carl", number, command);
        attestUntil("the approval", () -> shop.status().phase == Phase.Approved);
        assertThat(verifiedLedger()).contains("carl allowed the provider acme/dns");
    }

    @Test
    void a_pull_request_with_a_new_local_module_and_an_ignore_rule_needs_no_permission() throws IOException {
        install(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
                stack.getSpec().capabilities.localModules = LocalModules.Called;
            }
        });
        cloneAs("dora")
                .commit(FILE, "module \"b\" { source = \"../modules/bell\" }\n")
                .commit("modules/bell/main.tf", "locals {}\n")
                .commit("shop/.gitignore", "*.bak\n")
                .push(BRANCH);
        hosted.open("dora", BRANCH, "Add a bell", "It is needed.");
        nextChange();
        shop.roles.control();

        assertThat(shop.world.runs.sights).as(shop.status().message).containsKey(RunKind.PLAN);
        assertThat(filesOf(shop.status().branch.changeCommit)).contains("modules/bell/main.tf", "shop/.gitignore");
    }
}

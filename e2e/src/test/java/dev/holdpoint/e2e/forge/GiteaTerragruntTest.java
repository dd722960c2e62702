package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.e2e.runner.EnginePods;
import dev.holdpoint.e2e.runner.RealTerragrunt;
import dev.holdpoint.ports.change.ChangeIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Terragrunt units from pull request to merge on a real Gitea, with the real Terragrunt and engine. */
@ExtendWith(GiteaExtension.class)
final class GiteaTerragruntTest extends OnSeveralStacks {
    private static final String ROOT = """
            generate "unit" {
              path      = "unit.tf"
              if_exists = "overwrite_terragrunt"
              contents  = "locals { unit = \\"${path_relative_to_include()}\\" }"
            }
            inputs = {
              owner = run_cmd("--terragrunt-quiet", "${get_parent_terragrunt_dir()}/owner.sh")
              size  = "%s"
            }
            """;
    private static final String NETWORK = """
            include "root" { path = find_in_parent_folders("root.hcl") }
            terraform { source = "../../modules//network" }
            inputs = { subnet = "%s" }
            """;
    private static final String APP = """
            include "root" { path = find_in_parent_folders("root.hcl") }
            dependency "network" { config_path = "../network" }
            terraform {
              source = "../../modules//app"
            %s}
            inputs = { subnet = dependency.network.outputs.subnet }
            """;
    private static final String RESOURCE = """
            variable "size" {}
            variable "owner" {}
            variable "subnet" {}
            resource "terraform_data" "it" { input = "${var.size} ${local.unit} in ${var.subnet}" }
            resource "terraform_data" "owner" { input = var.owner }
            """;

    GiteaTerragruntTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Test
    void new_inputs_need_no_permission_and_a_new_hook_runs_only_after_one(@TempDir Path folder) throws Exception {
        installUnits();
        propose("feature/subnet", "live/network/terragrunt.hcl", NETWORK.formatted("10.9.0.0/24"));
        awaitReviews("feature/subnet", 1, List.of("network"));
        assertThat(status(1, "network").permission).isNull();
        assertThat(hosted.comments(number).getFirst()).contains("small network in 10.9.0.0/24", "platform");
        approve("carl");
        awaitMerge();
        assertThat(git("show", "main:live/network/terragrunt.hcl")).contains("10.9.0.0/24");

        Path ran = folder.resolve("ran");
        propose("feature/hook", "live/app/terragrunt.hcl", APP.formatted("""
                  before_hook "note" {
                    commands = ["plan"]
                    execute  = ["touch", "%s"]
                  }
                """.formatted(ran)));
        stacks.workUntil(
                "the request for permission",
                () -> String.join("", hosted.comments(number)).contains("/holdpoint allow"));
        stacks.work();
        assertThat(hosted.comments(number).getFirst()).contains("live/app/terragrunt.hcl:5", "before_hook");
        assertThat(ran).doesNotExist();

        hosted.comment("carl", number, "/holdpoint allow " + status(1, "app").permission.commit);
        awaitReviews("feature/hook", 1, List.of("app"));
        assertThat(ran).exists();
        assertThat(status(1, "app").tier).isEqualTo(TierName.High);
        approve("carl");
        sign("ada", stacks.changes(number, 1).get("app"));
        awaitMerge();
        assertThat(stacks.applies).containsExactly("network", "app");
        assertThat(stacks.state("app")).contains("small app in 10.9.0.0/24", "platform");
        assertThat(verifyLedger()).contains("witnessed");
    }

    @Test
    void an_edit_of_an_included_file_is_applied_to_both_units_in_order() throws Exception {
        installUnits();
        propose("feature/subnet", "live/network/terragrunt.hcl", NETWORK.formatted("10.9.0.0/24"));
        awaitReviews("feature/subnet", 1, List.of("network"));
        approve("carl");
        awaitMerge();

        propose("feature/size", "live/root.hcl", ROOT.formatted("large"));
        awaitReviews("feature/size", 1, List.of("app", "network"));
        approve("carl");
        awaitMerge();
        assertThat(stacks.applies).containsExactly("network", "network", "app");
        assertThat(List.of("app", "network"))
                .allSatisfy(unit -> assertThat(stacks.state(unit)).contains("large " + unit));
    }

    /** Tier high needs one approval by signed tag. */
    private void sign(String person, InfrastructureChange change) throws IOException {
        String preview = change.getStatus().plan.head;
        String statement = git("show", preview + ":" + ChangeIds.of(change).folder() + "APPROVE.txt") + "\n";
        String tag = String.join(
                "/",
                "holdpoint",
                change.getMetadata().getNamespace(),
                change.getMetadata().getName(),
                "r1",
                person,
                "1");
        WorkingCopy clone = cloneAs(person);
        clone.git("config", "gpg.format", "ssh");
        clone.git("config", "user.signingkey", "" + shop.world.shop.keyFile(person));
        clone.git(
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-m",
                statement.replace("Decision:", "Decision: approve"),
                tag,
                preview);
        clone.git("push", "-q", "origin", "refs/tags/" + tag);
    }

    private void propose(String branch, String file, String text) throws IOException {
        cloneAs("dora").commit(file, text).push(branch);
        number = hosted.open("dora", branch, "Edit a unit", "It is needed.");
    }

    private void installUnits() throws IOException {
        String engine = EnginePods.engineDigest();
        shop(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().triggers = List.of(StackTrigger.PullRequest);
                stack.getSpec().engine.sha256 = engine;
            }
        });
        String baseline = cloneAs("ada")
                .commit("live/root.hcl", ROOT.formatted("small"))
                .commit("live/owner.sh", "#!/bin/sh\necho platform\n")
                .commit("modules/network/main.tf", RESOURCE + "output \"subnet\" { value = var.subnet }\n")
                .commit("modules/app/main.tf", RESOURCE)
                .commit("live/network/terragrunt.hcl", NETWORK.formatted("10.0.0.0/24"))
                .commit("live/app/terragrunt.hcl", APP.formatted(""))
                .push("main");
        stacks = new SeveralStacks(shop, pods);
        addUnit("network", baseline, stack -> stack.outputConsumers = List.of("app"));
        addUnit("app", baseline, stack -> {
            UpstreamSpec network = new UpstreamSpec();
            network.stack = "network";
            network.address = "terragrunt live/network";
            stack.upstreams = List.of(network);
        });
    }

    private void addUnit(String name, String baseline, Consumer<StackSpec> settings) {
        stacks.addStack(name, stack -> {
            RealTerragrunt.use(stack);
            stack.path = "live/" + name;
            stack.sharedPaths = List.of("live/root.hcl");
            stack.capabilities.baseline = baseline;
            settings.accept(stack);
        });
    }
}

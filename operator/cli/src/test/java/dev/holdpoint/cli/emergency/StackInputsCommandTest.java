package dev.holdpoint.cli.emergency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.MemorySecrets;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StackInputsCommandTest {
    private ShopWorld world;

    private Cli inputs(String stack) {
        return Cli.run(new StackInputsCommand(), stack, "--repo", world.clone.toString());
    }

    private ApprovalStatement start(long order) {
        ApprovalStatement template = world.shop.template("change-" + order, "uid-" + order, 1);
        world.git.append(
                world.shop.vote("ada", "approve", template),
                world.shop.approved(template, order, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, order), "pod-" + order));
        return template;
    }

    @Test
    void it_names_the_applied_commit_the_signed_variables_and_an_apply_without_an_end(@TempDir Path folder)
            throws IOException {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                StackVariable zones = new StackVariable();
                zones.name = "zones";
                zones.value = "[\"a\", \"$b\"]";
                stack.getSpec().variables = List.of(zones);
                stack.getSpec().varFiles = List.of("../common values.tfvars");
                stack.getSpec().workspace = "prod";
                stack.getSpec().secrets = new StackSecrets();
                stack.getSpec().secrets.variables = List.of(new MemorySecrets().put("password", "hunter22"));
            }
        };
        try (ShopWorld opened = new ShopWorld(git)) {
            world = opened;
            assertThat(inputs(Shop.STACK).output())
                    .contains("knows no applied commit")
                    .doesNotContain("git switch");

            ApprovalStatement applied = start(1);
            world.git.append(new ChangeEnded(
                    ChangeEnded.End.APPLIED,
                    new ChangeEnded.Subject("agents/change-1", "uid-1", 1),
                    Optional.of(new ChangeEnded.Order(
                            new PlanApproved.Place(Shop.STACK, 1),
                            applied.pins().plan())),
                    Optional.of(new ChangeEnded.StateMove("lineage", 0, 1)),
                    Optional.empty(),
                    ""));
            assertThat(inputs(Shop.STACK).output().lines())
                    .containsSubsequence(
                            "git switch --detach " + applied.subject().changeCommit() + " &&",
                            "cd shop &&",
                            "export TF_WORKSPACE=prod &&",
                            "tofu init -reconfigure &&",
                            "tofu plan '-var-file=../common values.tfvars' -var 'zones=[\"a\", \"$b\"]' -out=emergency.tfplan")
                    .anyMatch(line -> line.startsWith("# Export TF_VAR_password."))
                    .anyMatch(line -> line.matches("# Use tofu [0-9.]+, .*"))
                    .anyMatch(line -> line.contains("this clone lacks the applied commit"))
                    .noneMatch(line -> line.contains("a later apply"))
                    .as("an interactive zsh runs comments")
                    .noneMatch(line -> line.matches("#.*['\"`;$()|&<>].*"));

            start(2);
            assertThat(inputs(Shop.STACK).output()).contains("Warning: a later apply, of agents/change-2");

            Cli unknown = inputs("shop");
            assertThat(unknown.output()).contains("no stack shop; it has shop-prod");
            assertThat(unknown.exit()).isEqualTo(Exit.BAD_INPUT);
        }
    }
}

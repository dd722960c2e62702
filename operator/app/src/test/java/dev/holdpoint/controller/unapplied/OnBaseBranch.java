package dev.holdpoint.controller.unapplied;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.GitShop;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The set-up of tests on a stack with the trigger BaseBranch. */
@Tag("slow")
abstract class OnBaseBranch {
    static final String MAIN_TF = "shop/main.tf";

    ShopWorld world;
    ShopAtWork roles;
    BaseBranchShop shop;

    @BeforeEach
    void open(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = BaseBranchShop::withTrigger;
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
        shop = new BaseBranchShop(world, roles);
    }

    @AfterEach
    void close() {
        world.close();
    }

    ChangeStatus status() {
        return roles.change().getStatus();
    }

    static String locals(Object value) {
        return "locals { size = " + value + " }\n";
    }

    List<Objection> objections(InfrastructureChange change) {
        return world.branches().of(world.context(change)).source() instanceof SourceStatus.Refused(var findings)
                ? findings
                : List.of();
    }

    static StackSpec withSecret(StackSpec stack) {
        SecretValue token = new SecretValue();
        token.name = "token";
        token.secret = "shop";
        token.key = "token";
        stack.secrets = new StackSecrets();
        stack.secrets.variables = List.of(token);
        return stack;
    }
}

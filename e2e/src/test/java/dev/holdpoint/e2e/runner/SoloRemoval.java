package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.approval.VoteCommand;
import dev.holdpoint.cli.guard.GuardedShop;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One person removes a guarded database on the day after {@code init}, with the commands that Holdpoint prints. */
final class SoloRemoval {
    private final RealEngineShop shop;
    private final String address;
    private final GuardedShop guarded;

    /** The shop's clone has the removal as uncommitted edits. */
    SoloRemoval(RealEngineShop shop, Path home, String address) throws IOException {
        this.shop = shop;
        this.address = address;
        ShopWorld world = shop.world;
        world.kube.whenCreated(object -> {
            object.withObject("/metadata").put("creationTimestamp", world.now.toString());
            return object;
        });
        guarded = new GuardedShop(world, new TestUser(home).withKey(world.shop.keyFile("ada"), "id_ed25519"))
                .install(world.shop.signed(world.shop.guard(1, address), "ada"));
        world.commit("ada", "Remove the database");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/agents/removal");
    }

    /** Opens and plans the change this long after {@code init}, and returns its review. */
    String propose(Duration age, Phase expected) {
        shop.world.now = Shop.NOW.plus(age);
        shop.world.runs.sights.clear();
        shop.ask(spec -> {
            spec.title = "Remove the database";
            spec.reasoning = "The application no longer uses it.";
            spec.intent = new DeclaredIntent();
            spec.intent.effects = List.of(
                    declared(EffectName.Delete, 2), declared(EffectName.Replace, 1), declared(EffectName.Update, 2));
            spec.source.git = new GitSource();
            spec.source.git.ref = "refs/heads/agents/removal";
        });
        shop.roles.control();
        assertThat(shop.world.runs.sights).as(shop.status().message).containsKey(RunKind.PLAN);
        shop.roles.plan(
                given -> assertThat(shop.product(RunKind.PLAN, given))
                        .isInstanceOf(RunApi.Delivery.Plan.class)
                        .actual(),
                given -> shop.product(RunKind.RENDER, given));
        assertThat(shop.status().phase).as(shop::review).isEqualTo(expected);
        return shop.review();
    }

    /** The first attempt is refused, and ada pastes the refusal's command. */
    void liftAfterRefusal(String backup) throws IOException {
        String refusal = propose(Duration.ofMinutes(30), Phase.Refused);
        Cli lift = guarded.lift(backup + "\n" + Shop.NOW + "\nnow\n", Pasted.arguments(refusal, "guard lift"));
        assertThat(lift.output())
                .contains("The lift is in force", "less than 24 hours", "from 2026-11-21T12:00:00Z (in 23 h 30 min)");
        assertThat(lift.exit()).isZero();
    }

    Cli approve(String review) {
        return Cli.run(
                new VoteCommand("approve", guarded.user().at(shop.world.now, address + "\n")),
                Pasted.arguments(review, "approve", "--repo=" + shop.world.clone));
    }

    void approveAndApply(String review) throws Exception {
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        assertThat(approve(review).output()).contains("To confirm, type " + address, "approve signed and pushed");
        shop.roles.attest();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
        shop.roles.name(ShopAtWork.POD);
        assertThat(shop.runApply().get()).as(() -> shop.status().message).isZero();
        shop.settle();
        assertThat(shop.status().message).isEqualTo("applied and merged");
    }

    private static DeclaredEffect declared(EffectName name, int atMost) {
        DeclaredEffect effect = new DeclaredEffect();
        effect.effect = name;
        effect.atMost = atMost;
        return effect;
    }
}

package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CatalogAddition;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.guard.GuardedShop;
import dev.holdpoint.cli.init.SoloSettings;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A production stack with the option {@code maintenance}, one person, the real roles and the real engine. */
final class MaintainedShop implements AutoCloseable {
    static final String SERVERS = "resource \"terraform_data\" \"server\" { count = 9 }\n";

    final RealEngineShop shop;
    final GuardedShop settings;

    /** Resources named {@code data_*} store data. */
    MaintainedShop(Path folder, Consumer<StackSpec> stack) throws IOException {
        shop = new RealEngineShop(folder, stack, (owner, object) -> {
            SoloSettings.adjust(owner, object);
            if (object instanceof ChangePolicy policy) {
                CatalogAddition data = new CatalogAddition();
                data.address = "terraform_data.data_*";
                data.holds = HoldsKind.Data;
                policy.getSpec().catalog = List.of(data);
                policy.getSpec().maintenance = true;
            }
        });
        ShopWorld world = shop.world;
        world.kube.whenCreated(object -> {
            object.withObject("/metadata").put("creationTimestamp", world.now.toString());
            return object;
        });
        settings = new GuardedShop(
                        world, new TestUser(folder.resolve("home")).withKey(world.shop.keyFile("ada"), "id_ed25519"))
                .install(world.shop.signed(world.shop.guard(1, "terraform_data.data_orders*"), "ada"));
        pass(Duration.ofDays(1));
    }

    void pass(Duration time) {
        shop.world.now = shop.world.now.plus(time);
    }

    /** Opens a change that declares every effect, and gives {@code main.tf} of the stack this text. Without a text it edits nothing. */
    void ask(String stack, String text, Consumer<ChangeSpec> more) {
        pass(Duration.ofMinutes(1));
        shop.world.runs.sights.clear();
        FileEditSpec edit = new FileEditSpec();
        edit.path = (stack.equals(Shop.STACK) ? "shop" : stack) + "/main.tf";
        edit.operation = EditOperation.Replace;
        edit.content = text;
        shop.ask(spec -> {
            spec.stacks = List.of(stack);
            spec.source.files = text.isEmpty() ? null : List.of(edit);
            spec.source.reapply = text.isEmpty() ? true : null;
            spec.intent = new DeclaredIntent();
            spec.intent.effects = Stream.of(EffectName.values())
                    .map(name -> {
                        DeclaredEffect effect = new DeclaredEffect();
                        effect.effect = name;
                        effect.atMost = 100;
                        return effect;
                    })
                    .toList();
            more.accept(spec);
        });
        shop.roles.control();
        assertThat(shop.world.runs.sights).as(shop.status().message).containsKey(RunKind.PLAN);
    }

    /** Returns the phase, the tier and the findings. */
    String plan(String stack, String text, Consumer<ChangeSpec> more) {
        ask(stack, text, more);
        return planRound();
    }

    /** The same for the current round of the open change. */
    String planRound() {
        shop.roles.plan(
                given -> assertThat(shop.product(RunKind.PLAN, given))
                        .isInstanceOf(RunApi.Delivery.Plan.class)
                        .actual(),
                given -> shop.product(RunKind.RENDER, given));
        return shop.status().phase + " " + shop.status().tier
                + Stream.ofNullable(shop.status().findings)
                        .flatMap(List::stream)
                        .map(it ->
                                "\n" + it.severity + " " + it.rule + " " + it.address + ": " + it.saw + " " + it.remedy)
                        .collect(Collectors.joining());
    }

    String plan(String text) {
        return plan(Shop.STACK, text, spec -> {});
    }

    void apply() throws Exception {
        assertThat(shop.status().phase).as(shop::review).isEqualTo(Phase.AwaitingApproval);
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        shop.roles.vote("ada", 1, "approve");
        shop.roles.attest();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
        shop.roles.name(ShopAtWork.POD);
        assertThat(shop.runApply().get()).as(() -> shop.status().message).isZero();
        shop.settle();
    }

    /** Pastes the refusal's command. */
    Cli lift(String typed, String... more) throws IOException {
        return settings.lift(typed, Pasted.arguments(shop.review(), "guard lift", more));
    }

    @Override
    public void close() {
        shop.close();
    }
}

package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Pasted;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.cli.guard.GuardedShop;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.state.HeldElsewhere;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Derivation;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A thing that two stacks have is undone by one what the other does, and destroyed by either. */
@Tag("slow")
class HeldElsewhereTest {
    private static final String ARN = "arn:aws:rds:eu-west-1:111122223333:db:payments";

    @TempDir
    Path folder;

    private ShopWorld world;

    /** If there are any, they take the place of the import. */
    private List<OutwardHarm> harms = List.of();

    @BeforeEach
    void open() {
        GitShop git = new GitShop(folder);
        git.shop.adjust = object -> {
            if (object instanceof ApproverRoster roster) {
                roster.getSpec().people.getFirst().stacks = List.of(Shop.STACK, "billing");
            }
        };
        world = new ShopWorld(git, importing());
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** The real derivation; but the plan, which is of an engine without providers, imports a database besides. */
    private Derivation importing() {
        Derivation real = new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules());
        Map<String, ResourceIdentity> imported =
                Map.of("aws_db_instance.main", new ResourceIdentity("aws_db_instance", "payments", ARN));
        return (Derivation) Proxy.newProxyInstance(
                Derivation.class.getClassLoader(), new Class<?>[] {Derivation.class}, (proxy, method, given) -> {
                    Object answer = method.invoke(real, given);
                    return answer
                                    instanceof
                                    Derived(
                                            var verdict,
                                            var quorum,
                                            var cover,
                                            var actions,
                                            var none,
                                            var review,
                                            var json,
                                            var recovery,
                                            var effects,
                                            var lifts,
                                            var attachments,
                                            var own)
                            ? new Derived(
                                    verdict,
                                    quorum,
                                    cover,
                                    actions,
                                    harms.isEmpty() ? imported : none,
                                    review,
                                    json,
                                    recovery,
                                    effects,
                                    lifts,
                                    attachments,
                                    harms)
                            : answer;
                });
    }

    /** Another stack's state, with a database of this name. */
    private void payments(String arn) {
        store("payments", arn);
    }

    private void store(String stack, String arn) {
        StackState state = new StackState();
        state.getMetadata().setName(stack);
        state.getMetadata().setNamespace("holdpoint-state");
        state.setSpec(new StackStateSpec());
        state.getSpec().stack = stack;
        state.getSpec().applyAccount = stack;
        world.install(state);
        StateStore stateStore = world.ports().stateStore();
        StackState held = stateStore
                .claim(stateStore.find(stack).orElseThrow(), new StateStore.Claim("its-pod", 1, "agents/other"))
                .orElseThrow();
        byte[] bytes = """
                {"version": 4, "serial": 1, "lineage": "l", "resources": [{"mode": "managed", "type": "aws_db_instance",
                 "name": "main", "provider": "provider[\\"registry.opentofu.org/hashicorp/aws\\"]",
                 "instances": [{"index_key": "of-somebody", "attributes": {"id": "payments", "arn": "%s"}}]}]}""".formatted(arn).getBytes(StandardCharsets.UTF_8);
        stateStore.release(
                stateStore
                        .write(held, "its-pod", new StateStore.NewState(bytes, "l", 1, true))
                        .orElseThrow(),
                "its-pod",
                false);
    }

    @Test
    void what_another_stack_has_is_not_taken_over() {
        payments(ARN);
        ShopAtWork shop = new ShopAtWork(world);
        shop.plan(ShopAtWork.RENDERED);
        ChangeStatus status = shop.change().getStatus();
        assertThat(status.phase).isEqualTo(Phase.Refused);
        assertThat(status.findings).singleElement().satisfies(finding -> {
            assertThat(finding.rule).isEqualTo("adopts");
            assertThat(finding.address).isEqualTo("aws_db_instance.main");
            assertThat(finding.saw).contains("the stack payments has it already, as aws_db_instance.main.");
            assertThat(finding.remedy).first().asString().contains("`destroy = false`");
        });
    }

    /** One of another account may have the same id. */
    @Test
    void another_thing_of_the_same_name_is_no_reason() {
        payments(ARN.replace("111122223333", "444455556666"));
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
    }

    @Test
    void what_another_stack_took_while_people_read_is_not_taken_from_it() {
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        payments(ARN);
        shop.vote("ada", 1, "approve");
        shop.attest();
        ChangeStatus status = shop.change().getStatus();
        assertThat(status.phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(status.message).contains("held back").contains("the stack payments has it already");
    }

    private DeletionGuard guardIn(String name) {
        store(name, ARN);
        InfrastructureStack stack = world.shop.stack(1);
        stack.getMetadata().setName(name);
        stack.getSpec().path = "other";
        world.install(world.shop.signed(stack, "ada", "ben"));
        DeletionGuard guard = world.shop.guard(1, "aws_db_instance.main");
        guard.getSpec().stack = name;
        return world.shop.signed(guard, "ada", "ben");
    }

    /** @param arn empty if only the id is known */
    private void planDestroys(String arn) {
        PlannedAction action = new PlannedAction(
                "aws_db_instance.copy",
                Optional.empty(),
                PlannedAction.Mode.MANAGED,
                "aws_db_instance",
                "",
                Effect.DELETE,
                false,
                "",
                Value.Fields.of(Map.of("id", new Value.Text("payments"), "arn", new Value.Text(arn))),
                Value.nothing(),
                List.of());
        harms = OutwardHarm.of(
                CheckInput.of(
                        Plan.nothing().with(List.of(action), List.of(), List.of()),
                        EffectivePolicies.of(Optional.empty(), List.of(), Map.of(), CatalogFiles.load())),
                Shop.STACK,
                any -> true);
    }

    @Test
    void the_guard_of_another_stack_refuses_until_the_printed_command_lifts_it() throws IOException {
        planDestroys(ARN);
        GuardedShop owner = new GuardedShop(
                        world,
                        new TestUser(folder.resolve("ada-home")).withKey(world.shop.keyFile("ada"), "id_ed25519"))
                .install(guardIn("payments"));
        ShopAtWork shop = new ShopAtWork(world);
        shop.plan(ShopAtWork.RENDERED);
        InfrastructureChange change = shop.change();
        assertThat(change.getStatus().phase).isEqualTo(Phase.Refused);
        FindingStatus finding = change.getStatus().findings.getFirst();
        assertThat(finding.saw).contains("of the stack payments, which the guard 'shop-data' covers");
        assertThat(finding.remedy.getFirst()).doesNotContain("of-somebody");

        Cli first = owner.lift(
                "y\nlast-dump\nnow\nnow\n",
                Pasted.arguments(finding.remedy.getFirst().replace("put the key here", "of-somebody"), "guard lift"));
        TestUser ben = new TestUser(folder.resolve("ben-home")).withKey(world.shop.keyFile("ben"), "id_ed25519");
        Cli.run(
                new SettingsSignCommand("ssh-keygen", ben.at(world.now, "").environment()),
                Pasted.arguments(first.output(), "settings sign"));
        assertThat(owner.lift("", Pasted.arguments(first.output(), "guard lift"))
                        .output())
                .contains("The lift is in force");

        assertThat(objections(change, Shop.NOW.minusSeconds(1)))
                .as("opened before the lift")
                .hasSize(1);
        assertThat(objections(change, Shop.NOW.plusSeconds(600))).isEmpty();
    }

    private List<Objection> objections(InfrastructureChange change, Instant opened) {
        change.getMetadata().setCreationTimestamp(opened.toString());
        return new HeldElsewhere()
                .of(world.context(change), new HeldElsewhere.PlanReach(Map.of(), harms), stack -> true);
    }

    @ParameterizedTest
    @CsvSource({"payments, AwaitingApproval", "billing, Approved"})
    void an_uncertain_match_waits_for_an_approver_of_the_guarding_stack(String stack, Phase phase) {
        planDestroys("");
        world.install(guardIn(stack));
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        shop.vote("ada", 1, "approve");
        shop.attest();
        ChangeStatus status = shop.change().getStatus();
        assertThat(status.phase).isEqualTo(phase);
        assertThat(status.message.contains("An approver of " + stack)).isEqualTo(phase != Phase.Approved);
        if (phase != Phase.Approved) {
            assertThat(status.message)
                    .startsWith("waiting for an approver of another stack: ")
                    .contains("--from-stack " + Shop.STACK + " --effect Destroy`");
            assertThat(ApproverCommand.of(shop.change())).isPresent();
        }
    }

    @Test
    void a_guard_that_is_newer_than_the_order_holds_the_pod() {
        planDestroys(ARN);
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        shop.vote("ada", 1, "approve");
        shop.attest();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
        world.install(guardIn("payments"));
        shop.name(ShopAtWork.POD);
        assertThat(world.context(shop.change()).history().intent(Shop.STACK, 1)).isEmpty();
    }

    @Test
    void a_guard_stays_closed_while_its_stack_names_no_existing_repository() {
        planDestroys(ARN);
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        world.install(guardIn("payments"));
        InfrastructureStack stack = world.ports().settings().stack("payments").orElseThrow();
        stack.getSpec().repository = "missing";
        world.kube.client().resource(stack).update();
        assertThatThrownBy(() -> objections(shop.change(), Shop.NOW))
                .hasMessageContaining("payments, whose settings are not in force");
    }

    @Test
    void a_second_order_does_not_end_the_comparison_of_the_first() {
        planDestroys(ARN);
        ShopAtWork shop = new ShopAtWork(world);
        shop.approve();
        InfrastructureChange first = shop.change();
        first.getStatus().line.yieldsAt = Instant.EPOCH.toString();
        world.kube.client().resource(first).updateStatus();
        InfrastructureChange second = new InfrastructureChange();
        second.getMetadata().setNamespace("agents");
        second.getMetadata().setName("second");
        second.getMetadata().setUid("5ec04d00-0000-4000-8000-000000000002");
        second.setSpec(first.getSpec());
        second.setStatus(new ChangeStatus());
        second.getStatus().phase = Phase.Pending;
        // The fake runs are named by their round alone.
        second.getStatus().round = 2;
        world.runs.sights.clear();
        shop.follow(world.kube.client().resource(second).create());
        shop.publishRound();
        shop.vote("ada", 1, "approve");
        shop.attest();
        assertThat(shop.change().getStatus().phase)
                .as(shop.change().getStatus().message)
                .isEqualTo(Phase.Approved);

        world.install(guardIn("payments"));
        shop.follow(first);
        shop.name(ShopAtWork.POD);

        assertThat(world.context(shop.change()).history().intent(Shop.STACK, 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"payments, false", "billing, true"})
    void a_restarted_attestor_renders_the_plan_again_and_compares_it(String guarding, boolean released) {
        planDestroys("");
        new ShopAtWork(world).approve();
        world.install(guardIn(guarding));
        world.runs.sights.clear();
        world.runs.started.clear();

        ShopAtWork restarted = new ShopAtWork(world);
        restarted.name(ShopAtWork.POD);
        restarted.attest();
        assertThat(world.context(restarted.change()).history().intent(Shop.STACK, 1))
                .isEmpty();
        assertThat(world.runs.started).extracting(RunRequest::kind).containsExactly(RunKind.RENDER);

        restarted.render();
        restarted.attest();
        assertThat(restarted.change().getStatus().message)
                .contains(released ? "about to take the lock" : "of the stack payments");
        assertThat(world.context(restarted.change())
                        .history()
                        .intent(Shop.STACK, 1)
                        .isPresent())
                .isEqualTo(released);
    }

    @Test
    void a_restarted_attestor_releases_at_once_if_no_other_stack_has_a_guard() {
        planDestroys(ARN);
        payments(ARN);
        new ShopAtWork(world).approve();

        ShopAtWork restarted = new ShopAtWork(world);
        restarted.name(ShopAtWork.POD);

        assertThat(world.context(restarted.change()).history().intent(Shop.STACK, 1))
                .isPresent();
    }
}

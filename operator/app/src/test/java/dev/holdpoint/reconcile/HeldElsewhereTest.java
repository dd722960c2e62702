package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.ports.StateStore;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Derivation;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thing that two stacks have is undone by one what the other does, and destroyed by either. */
@Tag("slow")
class HeldElsewhereTest {
    private static final String ARN = "arn:aws:rds:eu-west-1:111122223333:db:payments";

    @TempDir
    Path folder;

    private ShopWorld world;

    @BeforeEach
    void open() {
        world = new ShopWorld(folder, importing());
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** The real derivation; but the plan, which is of an engine without providers, imports a database besides. */
    private static Derivation importing() {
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
                                            var attachments)
                            ? new Derived(verdict, quorum, cover, actions, imported, review, json, recovery)
                            : answer;
                });
    }

    /** Another stack's state, with a database of this name. */
    private void payments(String arn) {
        StackState state = new StackState();
        state.getMetadata().setName("payments");
        state.getMetadata().setNamespace("holdpoint-state");
        state.setSpec(new StackStateSpec());
        state.getSpec().stack = "payments";
        state.getSpec().applyAccount = "payments";
        world.install(state);
        StateStore stateStore = world.ports().stateStore();
        StackState held = stateStore
                .claim(stateStore.find("payments").orElseThrow(), new StateStore.Claim("its-pod", 1, "agents/other"))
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
}

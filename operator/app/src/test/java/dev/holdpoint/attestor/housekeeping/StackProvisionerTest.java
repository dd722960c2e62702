package dev.holdpoint.attestor.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A signed stack is all that an installer applies: the attestor creates its accounts and its StackState. */
@Tag("slow")
@Tag("release")
class StackProvisionerTest {
    private static final String NEW = "payments";
    private static final List<String> RUNS = List.of("holdpoint-runs-plan", "holdpoint-runs-apply");

    @TempDir
    private Path folder;

    private ShopWorld world;
    private SettingsRecorder recorder;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        recorder = new SettingsRecorder(
                world.kube.client(),
                world.ports(),
                repository -> new GitLedger(
                        world.ports().repositories().apply(repository), world.shop.root(), world.shop.key("attestor")),
                new PendingSettings(new CanonicalSettings(), world.shop.root()));
    }

    @AfterEach
    void close() {
        world.close();
    }

    private InfrastructureStack stack(String... signers) {
        InfrastructureStack stack = world.shop.stack(1);
        stack.getMetadata().setName(NEW);
        stack.getSpec().accounts = null;
        return world.shop.signed(stack, signers);
    }

    private List<ServiceAccount> accounts(String name) {
        return RUNS.stream()
                .map(namespace -> world.kube
                        .client()
                        .serviceAccounts()
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .filter(Objects::nonNull)
                .toList();
    }

    private Optional<StackState> state(String name) {
        return world.ports().stateStore().find(name);
    }

    private Condition ready(String name) {
        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
        return world.ports().settings().stack(name).orElseThrow().getStatus().conditions.stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_signed_stack_gets_its_accounts_and_an_empty_state_and_only_then_is_ready() {
        world.install(stack("ada", "ben"));
        assertThat(ready(NEW).getStatus()).isEqualTo("False");
        assertThat(ready(NEW).getMessage()).contains("the attestor creates it");

        recorder.record();

        assertThat(accounts(NEW)).hasSize(2).noneMatch(ServiceAccount::getAutomountServiceAccountToken);
        assertThat(state(NEW).orElseThrow().getSpec().applyAccount).isEqualTo(NEW);
        assertThat(state(NEW).orElseThrow().getStatus()).isNull();
        assertThat(ready(NEW).getStatus()).isEqualTo("True");
    }

    @Test
    void a_stack_gets_nothing_until_its_last_signature_is_there() {
        world.install(stack("ada"));
        recorder.record();
        assertThat(accounts(NEW)).isEmpty();
        assertThat(state(NEW)).isEmpty();

        world.kube.client().resource(stack("ada", "ben")).update();
        recorder.record();
        assertThat(state(NEW)).isPresent();
    }

    @Test
    void an_unsigned_stack_under_a_recorded_name_and_version_gets_nothing() {
        world.kube.client().resource(state(Shop.STACK).orElseThrow()).delete();
        InfrastructureStack other = world.shop.stack(1);
        other.getSpec().path = "other";
        world.kube.client().resource(other).update();

        recorder.record();

        assertThat(accounts(Shop.STACK)).isEmpty();
        assertThat(state(Shop.STACK)).isEmpty();
    }

    @Test
    void objects_that_the_installer_applied_stay_as_they_are() {
        world.install(new ServiceAccountBuilder()
                .withNewMetadata()
                .withNamespace("holdpoint-runs-plan")
                .withName(Shop.STACK)
                .addToAnnotations("owner", "platform")
                .endMetadata()
                .build());
        String before = state(Shop.STACK).orElseThrow().getMetadata().getResourceVersion();

        recorder.record();

        assertThat(accounts(Shop.STACK)).hasSize(2);
        assertThat(accounts(Shop.STACK).getFirst().getMetadata().getAnnotations())
                .containsEntry("owner", "platform");
        assertThat(state(Shop.STACK).orElseThrow().getMetadata().getResourceVersion())
                .isEqualTo(before);
    }

    /** The apply may have stored a state although its end is not in the ledger. */
    @Test
    void a_lost_state_is_not_created_again_once_a_plan_was_approved() {
        ShopAtWork work = new ShopAtWork(world);
        work.approve();
        world.kube.client().resource(state(Shop.STACK).orElseThrow()).delete();

        recorder.record();

        assertThat(state(Shop.STACK)).isEmpty();
        assertThat(accounts(Shop.STACK)).hasSize(2);
        assertThat(ready(Shop.STACK).getMessage()).contains("Restore the StackState");
        assertThat(new ChangeContextLoader(world.ports()).of(work.change()))
                .isInstanceOfSatisfying(
                        ChangeContextLoader.Found.Missing.class,
                        missing -> assertThat(missing.why()).contains("Restore the StackState"));
    }

    @Test
    void provisioned_stacks_cost_no_more_requests_for_accounts() {
        world.install(stack("ada", "ben"));
        recorder.record();
        List<String> requests = new CopyOnWriteArrayList<>();
        world.kube.whenAsked(requests::add);

        recorder.record();

        assertThat(requests).isNotEmpty().noneMatch(request -> request.contains("serviceaccounts"));
    }

    @Test
    void a_denied_request_is_reported_once_and_tried_again() {
        world.install(stack("ada", "ben"));
        world.kube.whenFailing(
                request -> request.equals("POST /api/v1/namespaces/holdpoint-runs-apply/serviceaccounts") ? 403 : 0);
        recorder.record();
        recorder.record();

        assertThat(state(NEW)).isEmpty();
        assertThat(world.kube
                        .client()
                        .v1()
                        .events()
                        .inNamespace("default")
                        .list()
                        .getItems())
                .filteredOn(event -> event.getInvolvedObject().getName().equals(NEW))
                .extracting(Event::getReason)
                .containsExactly("ProvisioningFailed");

        world.kube.whenFailing(request -> 0);
        recorder.record();
        assertThat(accounts(NEW)).hasSize(2);
        assertThat(state(NEW)).isPresent();
    }
}

package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.state.StateRestoreCommand;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.docs.DocPage;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A person restores an encrypted state and then undoes that, without the key and with no other permissions than those in
 * docs/reference/state-roles.md.
 */
@AtThePlace
final class StateRestoreOnClusterTest {

    private static final String CLEO = "cleo@shop.example";

    @Test
    void a_person_restores_an_older_version_and_then_the_newer_one(TestInstallation place) {
        place.first();
        allowCleo(place);
        StateVersion older = place.state().current;
        place.ask(Asks.resource("after-older"));
        place.await("after-older", Phase.AwaitingApproval);
        apply(place, "after-older");
        StateVersion newer = place.state().current;

        assertThat(restore(place, "go-back", older))
                .contains("`terraform_data.after_older`: **the next apply would create it a second time**");
        InfrastructureChange byAgent = Asks.resource("restore-by-agent");
        byAgent.getSpec().source = place.change("go-back").getSpec().source;
        assertThatThrownBy(() -> place.ask(byAgent)).hasMessageContaining("holdpoint/A1");
        apply(place, "go-back");
        assertThat(place.state().current.serial).isEqualTo(newer.serial + 1);

        assertThat(restore(place, "go-forward", newer)).contains("### Tracked again", "No changes.");
        apply(place, "go-forward");
        assertThat(place.state().current.serial).isEqualTo(newer.serial + 2);
        assertThat(Ledgers.anchored(place).exit()).isZero();
    }

    /** Returns the review. */
    private static String restore(TestInstallation place, String change, StateVersion version) {
        Path kubeconfig = place.cluster().kubeconfig(new ClientIdentity(CLEO, List.of("platform-team")));
        Cli opened = Cli.run(
                new StateRestoreCommand(),
                TestInstallation.STACK,
                "--serial=" + version.serial,
                "--name=" + change,
                "--kubeconfig=" + kubeconfig);
        assertThat(opened.exit()).as(opened.output()).isZero();
        place.await(change, Phase.AwaitingApproval);
        return place.voter("ada").page(change, "REVIEW.md");
    }

    private static void apply(TestInstallation place, String change) {
        place.approve(change);
        place.await(change, Phase.Applied);
        place.awaitEnded(change);
    }

    private static void allowCleo(TestInstallation place) {
        try (KubernetesClient installer = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(
                        place.cluster().kubeconfig(Release.INSTALLER).toFile()))
                .build()) {
            DocPage page = DocPage.of(Path.of(System.getProperty("holdpoint.root")), "docs/reference/state-roles.md");
            installer.resourceList(page.block("name: state-restore")).create();
        }
        ApproverRoster roster =
                place.admin().resources(ApproverRoster.class).withName("people").require();
        roster.getSpec().people.stream()
                .filter(person -> person.name.equals("cleo"))
                .forEach(cleo -> cleo.accounts = List.of(CLEO));
        roster.getSpec().version++;
        SignedSettings.put(place, roster, signatures -> roster.getSpec().signatures = signatures);
        InfrastructureStack stack = place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
        stack.getSpec().requesters = Stream.concat(stack.getSpec().requesters.stream(), Stream.of(CLEO))
                .toList();
        stack.getSpec().version++;
        SignedSettings.put(place, stack, signatures -> stack.getSpec().signatures = signatures);
    }
}

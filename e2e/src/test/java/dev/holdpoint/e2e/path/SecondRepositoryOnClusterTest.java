package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.devtools.git.GitSite;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A second repository is added and a password is rotated while the roles run. It has its own cluster, since settings stay. */
final class SecondRepositoryOnClusterTest {
    private static final String SYSTEM = "holdpoint-system";
    private static final String SECOND = "second";

    private TestInstallation place;
    private GitSite site;

    @Test
    void both_repositories_apply_a_change_without_a_restart() throws IOException {
        assumeTrue(
                InstalledCluster.trouble().isEmpty(),
                () -> InstalledCluster.trouble().orElseThrow());
        try (TestInstallation started = TestInstallation.on(InstalledCluster.start("repos"))) {
            place = started;
            site = GitSite.in(place.installed().installed().gitFolder());
            List<String> roles = roleContainers();
            String url = addRepository();

            Files.delete(place.installed().installed().passwords().resolve("operator"));
            String rotated = site.user("operator", GitRole.OPERATOR);
            place.ask(firstChange("in-first"));
            place.says("in-first", "refuses our credentials");
            long patched = System.nanoTime();
            patch("operator-git", Map.of("password", rotated));
            addCredentials(url);
            place.reaches("in-first", Phase.Planning);
            System.err.println("the new password was used after "
                    + Duration.ofNanos(System.nanoTime() - patched).toSeconds() + " s");

            InfrastructureChange change = firstChange("in-second");
            change.getSpec().stacks = List.of(SECOND);
            place.ask(change);
            place.await("in-first", Phase.AwaitingApproval);
            place.approve("in-first");
            int round = place.await("in-second", Phase.AwaitingApproval).round;
            for (String person : List.of("ada", "ben")) {
                Voter.of(place.installed(), person, SECOND).vote("in-second", round, "approve");
            }
            for (String name : List.of("in-first", "in-second")) {
                place.await(name, Phase.Applied);
                place.awaitEnded(name);
            }
            TestInstallation.until(
                    () -> "the second change is merged", () -> files(SECOND).contains("in-second.tf"));
            assertThat(files("infra")).contains("in-first.tf").doesNotContain("in-second.tf");
            assertThat(files(SECOND)).doesNotContain("in-first.tf");
            assertThat(roleContainers()).isEqualTo(roles);
        }
    }

    /** A stack's first plan creates the shop's five resources too. */
    private static InfrastructureChange firstChange(String name) {
        InfrastructureChange change = Asks.resource(name);
        change.getSpec().intent.effects.getFirst().atMost = 6;
        return change;
    }

    /** A copy of the first repository's base branch and of its signed settings; returns the URL. */
    private String addRepository() throws IOException {
        Command.of("git", "fetch", "-q", place.repository().toString(), "main:main")
                .in(site.repository(SECOND))
                .run();
        ChangeRepository repository = place.admin()
                .resources(ChangeRepository.class)
                .list()
                .getItems()
                .getFirst();
        repository.setMetadata(new ObjectMetaBuilder().withName(SECOND).build());
        repository.setStatus(null);
        repository.getSpec().url = repository.getSpec().url.replace("/infra.git", "/" + SECOND + ".git");
        SignedSettings.put(place, repository, signatures -> repository.getSpec().signatures = signatures);
        // The attestor creates the accounts and the StackState.
        InfrastructureStack stack = place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require();
        stack.setMetadata(new ObjectMetaBuilder().withName(SECOND).build());
        stack.setStatus(null);
        stack.getSpec().repository = SECOND;
        stack.getSpec().accounts = null;
        SignedSettings.put(place, stack, signatures -> stack.getSpec().signatures = signatures);
        return repository.getSpec().url;
    }

    private void addCredentials(String url) {
        patch(
                "operator-git",
                Map.of(
                        "second.url",
                        url,
                        "second.username",
                        "operator-2",
                        "second.password",
                        site.user("operator-2", GitRole.OPERATOR),
                        "second.reader-username",
                        "reader-2",
                        "second.reader-password",
                        site.user("reader-2", GitRole.READER)));
        patch(
                "attestor-git",
                Map.of(
                        "second.url",
                        url,
                        "second.username",
                        "attestor-2",
                        "second.password",
                        site.user("attestor-2", GitRole.ATTESTOR)));
    }

    private void patch(String secret, Map<String, String> keys) {
        place.admin()
                .secrets()
                .inNamespace(SYSTEM)
                .withName(secret)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        place.admin().getKubernetesSerialization().asJson(Map.of("stringData", keys)));
    }

    private String files(String repository) {
        return Command.of("git", "ls-tree", "-r", "--name-only", "main")
                .in(site.repository(repository))
                .run();
    }

    /** A restart gives a container a new id. */
    private List<String> roleContainers() {
        List<String> ids = place.admin().pods().inNamespace(SYSTEM).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getName().matches(".*(operator|controller|attestor).*"))
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .map(container -> container.getContainerID())
                .sorted()
                .toList();
        assertThat(ids).hasSizeGreaterThanOrEqualTo(2);
        return ids;
    }
}

package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RefreshMode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code check} and the operator judge one recorded plan, each from its own reading of the settings, the change and the files. */
@Tag("slow")
@Tag("release")
class SameVerdictTest {
    /** Only the operator knows that the stack is new. */
    private static final String WITHOUT_STATE = "state-lost";

    @TempDir
    Path folder;

    static Stream<Arguments> changes() {
        return Stream.of(
                change("", spec -> {}),
                change(
                        "No resource matches the target",
                        spec -> spec.targets = List.of(
                                "terraform_data.alarm",
                                "terraform_data.database",
                                "terraform_data.network",
                                "terraform_data.service",
                                "terraform_data.uploads",
                                "terraform_data.none")),
                change("A plan without a refresh may only", spec -> spec.refresh = RefreshMode.Skip),
                change("replace-requested", spec -> spec.replace = List.of("terraform_data.none")),
                change("undeclared-effect", spec -> {
                    DeclaredEffect one = new DeclaredEffect();
                    one.effect = EffectName.Create;
                    one.atMost = 1;
                    spec.intent = new DeclaredIntent();
                    spec.intent.effects = List.of(one);
                }));
    }

    private static Arguments change(String finding, Consumer<ChangeSpec> edit) {
        return Arguments.argumentSet(finding.isEmpty() ? "an ordinary change" : finding, finding, edit);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void check_gives_the_verdict_of_the_operator(String finding, Consumer<ChangeSpec> edit) throws IOException {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().maintenance = true;
                policy.getSpec().freezes = null;
            }
        };
        try (ShopWorld world = new ShopWorld(git)) {
            InfrastructureChange change = world.change(Phase.Pending);
            edit.accept(change.getSpec());
            world.kube.client().resource(change).update();
            ShopAtWork shop = new ShopAtWork(world);
            shop.planRound();
            ChangeStatus status = shop.change().getStatus();

            Cli check = check(world, change, status.branch.changeCommit);

            assertThat(check.exit())
                    .as(check.output())
                    .isEqualTo(status.phase == Phase.Refused ? Exit.REFUSED : Exit.HUMANS);
            assertThat(check.output()).contains(finding);
            JsonNode verdict = new ObjectMapper().readTree(check.output());
            assertThat(verdict.path("tier").asText()).isEqualToIgnoringCase(status.plan.tier.name());
            assertThat(verdict.at("/approvals/required").asInt()).isEqualTo(status.plan.required);
            assertThat(verdict.path("findings")
                            .valueStream()
                            .filter(it -> !it.path("rule").asText().equals(WITHOUT_STATE))
                            .map(it -> Stream.of("rule", "severity", "address", "saw")
                                    .map(name -> it.path(name).asText())
                                    .toList()))
                    .containsExactlyElementsOf(Stream.ofNullable(status.findings)
                            .flatMap(List::stream)
                            .filter(it -> !it.rule.equals(WITHOUT_STATE))
                            .map(it -> List.of(it.rule, it.severity, Objects.toString(it.address, ""), it.saw))
                            .toList());
        }
    }

    private Cli check(ShopWorld world, InfrastructureChange change, String commit) throws IOException {
        Path head = world.git.clone("head");
        Processes.must(head, "git", "checkout", "-q", commit);
        Path plan = Files.write(
                folder.resolve("plan.tfplan"),
                ShopPlanFile.of(
                        world.git,
                        commit,
                        "opentofu-1.11.14",
                        PlanScopes.of(change.getSpec()).targets()));
        // A person's own plan lacks the file that a plan run adds.
        try (FileSystem zip = FileSystems.newFileSystem(plan)) {
            Files.delete(zip.getPath("tfconfig/m-/holdpoint_override.tf"));
        }
        return Cli.run(
                new CheckCommand(),
                Files.write(folder.resolve("plan.json"), ShopAtWork.RENDERED).toString(),
                "--plan-file=" + plan,
                "--stack=" + file(world.shop.stack(1)),
                "--policy=" + file(world.shop.policy(1)),
                "--change=" + file(change),
                "--base=" + world.clone,
                "--head=" + head,
                "-o=json");
    }

    private Path file(HasMetadata object) throws IOException {
        return Files.writeString(
                folder.resolve(object.getKind() + ".yaml"), new KubernetesSerialization().asYaml(object));
    }
}

package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunInputs;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.reconcile.branch.BaseDifferences;
import dev.holdpoint.reconcile.branch.CapabilityBaselines;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ModuleAccess;
import dev.holdpoint.reconcile.edits.SharedEdits;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.review.derive.SettingsInForce;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AssignmentCheckTest {
    private static final String BINARY = "a".repeat(64);
    private static final Tree TREE = tree("resource {}");

    private static Tree tree(String text) {
        Tree.Reading reading = Tree.read(List.of(
                new TreeEntry("stacks/shop/main.tf", TreeEntry.REGULAR, text.getBytes(StandardCharsets.UTF_8))));
        return ((Tree.Reading.Sound) reading).tree();
    }

    private static Optional<String> problem(String manifest, String lock, String binary, String path) {
        return problem(manifest, lock, binary, path, Map.of());
    }

    private static Optional<String> problem(
            String manifest, String lock, String binary, String path, Map<String, String> cloud) {
        return problem(manifest, lock, binary, path, cloud, RunInputs.NONE);
    }

    private static Optional<String> problem(
            String manifest, String lock, String binary, String path, Map<String, String> cloud, RunInputs inputs) {
        StackSpec spec = new StackSpec();
        spec.path = "stacks/shop";
        spec.engine = new EngineSpec();
        spec.engine.name = EngineName.OpenTofu;
        spec.engine.version = "1.11.14";
        spec.engine.sha256 = BINARY;
        InfrastructureStack stack = new InfrastructureStack();
        stack.setSpec(spec);
        InfrastructurePlan plan = new InfrastructurePlan();
        plan.setSpec(new PlanSpec());
        plan.getSpec().lockFile = "the lock";
        SettingsInForce settings = new SettingsInForce(stack, null, List.of(), List.of(), null, Sha256.of(new byte[0]));
        Assignment given = new Assignment(
                "OpenTofu", "1.11.14", binary, path, Map.of(), manifest, lock, Optional.empty(), Optional.empty(), 60);
        return AssignmentCheck.problem(
                given.in(cloud).with(inputs),
                new ChangeContext(null, settings, null, null, null, null, null, ModuleAccess.NONE, null),
                new ChangeBranch.Standing(
                        "c",
                        "b",
                        "h",
                        Optional.empty(),
                        TREE,
                        Optional.empty(),
                        Set.of(),
                        SharedEdits.NONE,
                        UnappliedCommits.NONE,
                        new CapabilityBaselines(),
                        new BaseDifferences(),
                        List.of()),
                plan);
    }

    @Test
    void what_git_and_the_settings_say_passes() {
        assertThat(problem(TREE.digest().hex(), "the lock", BINARY, "stacks/shop"))
                .isEmpty();
    }

    @Test
    void another_tree_is_refused() {
        assertThat(problem(tree("other {}").digest().hex(), "the lock", BINARY, "stacks/shop"))
                .hasValueSatisfying(why -> assertThat(why).contains("differ from those in Git"));
    }

    @Test
    void another_provider_lock_is_refused() {
        assertThat(problem(TREE.digest().hex(), "", BINARY, "stacks/shop"))
                .hasValueSatisfying(why -> assertThat(why).contains("lock"));
    }

    @Test
    void another_cloud_than_the_settings_name_is_refused() {
        assertThat(problem(TREE.digest().hex(), "the lock", BINARY, "stacks/shop", Map.of("AWS_ROLE_ARN", "other")))
                .hasValueSatisfying(why -> assertThat(why).contains("cloud"));
    }

    @Test
    void variables_or_secrets_that_the_stack_does_not_name_are_refused() {
        for (RunInputs inputs : List.of(
                new RunInputs(List.of("other.tfvars"), Map.of(), SecretValues.NONE),
                new RunInputs(List.of(), Map.of("size", "9"), SecretValues.NONE),
                new RunInputs(List.of(), Map.of(), new SecretValues(Map.of(), Map.of("LD_PRELOAD", "x.so"))))) {
            assertThat(problem(TREE.digest().hex(), "the lock", BINARY, "stacks/shop", Map.of(), inputs))
                    .hasValueSatisfying(why -> assertThat(why).contains("variables or secrets"));
        }
    }

    @Test
    void another_engine_binary_or_folder_is_refused() {
        assertThat(problem(TREE.digest().hex(), "the lock", "b".repeat(64), "stacks/shop"))
                .isPresent();
        assertThat(problem(TREE.digest().hex(), "the lock", BINARY, "stacks/other"))
                .isPresent();
    }
}

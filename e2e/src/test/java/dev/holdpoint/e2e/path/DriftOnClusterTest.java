package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Drift checks in real pods, under the admission policies and with a downloaded provider. */
@AtThePlace
final class DriftOnClusterTest {
    private static final String FILE = "stacks/shop/sized.tf";
    private static final String SIZED = """
            terraform {
              required_providers {
                random = { source = "hashicorp/random" }
              }
            }
            variable "drift_size" { default = "small" }
            resource "random_pet" "sized" {}
            resource "terraform_data" "sized" { input = var.drift_size }
            """;

    @Test
    void a_difference_is_reported_and_a_change_without_edits_clears_it(TestInstallation place) {
        place.first();
        try (DownloadingStack stack = new DownloadingStack(place, CondaProvider.RANDOM, "~> 3.0")) {
            apply(place, Asks.create("sized", FILE, SIZED, 2));
            StackVariable size = new StackVariable();
            size.name = "drift_size";
            size.value = "large";
            stack.sign(spec -> {
                spec.variables = List.of(size);
                spec.drift = new DriftSpec();
                spec.drift.interval = "30d";
            });
            try {
                assertThat(await(place, DriftResult.Drifted).report.resources)
                        .extracting(resource -> resource.address)
                        .containsExactly("terraform_data.sized");
                assertThat(status(place).conditions)
                        .filteredOn(condition -> condition.getStatus().equals("True"))
                        .extracting(Condition::getType)
                        .contains("Ready", "Drifted");
                TestInstallation.until(() -> "the check's Jobs are removed", () -> !hasDriftJob(place));

                InfrastructureChange reapply = Asks.resource("reapply");
                reapply.getSpec().source = new ChangeSource();
                reapply.getSpec().source.reapply = true;
                reapply.getSpec().intent = null;
                apply(place, reapply);
                assertThat(await(place, DriftResult.Clean).report.total).isZero();
            } finally {
                stack.sign(spec -> {
                    spec.variables = null;
                    spec.drift = null;
                });
            }
            apply(place, Asks.deleted("not-sized", FILE, Map.of(EffectName.Delete, 2)));
            TestInstallation.until(() -> "the drift status is removed", () -> status(place).drift == null);
        }
    }

    private static DriftStatus await(TestInstallation place, DriftResult result) {
        TestInstallation.until(() -> "the drift check finds " + result + ": " + status(place).conditions, () -> {
            DriftStatus drift = status(place).drift;
            return drift != null && (drift.result == result || drift.result == DriftResult.Failed);
        });
        SettingsStatus status = status(place);
        assertThat(status.drift.result).as(status.conditions.toString()).isEqualTo(result);
        return status.drift;
    }

    private static SettingsStatus status(TestInstallation place) {
        return place.admin()
                .resources(InfrastructureStack.class)
                .withName(TestInstallation.STACK)
                .require()
                .getStatus();
    }

    private static boolean hasDriftJob(TestInstallation place) {
        return place.admin().batch().v1().jobs().inAnyNamespace().list().getItems().stream()
                .anyMatch(job ->
                        "drift/shop".equals(job.getMetadata().getAnnotations().get(RunLabels.CHANGE)));
    }

    private static void apply(TestInstallation place, InfrastructureChange change) {
        String name = change.getMetadata().getName();
        place.ask(change);
        place.await(name, Phase.AwaitingApproval);
        place.approve(name);
        place.await(name, Phase.Applied);
        place.awaitCleanEnd(name);
    }
}

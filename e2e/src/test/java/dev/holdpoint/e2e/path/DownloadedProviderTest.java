package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.registry.CondaProvider;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A stack that names no image and no hash, on real pods. */
@AtThePlace
final class DownloadedProviderTest {
    private static final String FILE = "stacks/shop/pet.tf";
    private static final String PET = """
            terraform {
              required_providers {
                random = { source = "hashicorp/random", version = "%s" }
              }
            }
            resource "random_pet" "name" {}
            """;

    @Test
    void a_provider_is_downloaded_by_both_roles_and_runs_with_the_bundled_engine(TestInstallation place) {
        place.first();
        DownloadingStack stack = new DownloadingStack(place, CondaProvider.RANDOM, "~> 3.0");
        try (stack) {
            place.ask(Asks.create("too-new", FILE, PET.formatted(">= 4.0"), 1));
            assertThat(place.await("too-new", Phase.Refused).findings.getFirst().saw)
                    .contains("No version of hashicorp/random fits `~> 3.0` (stack shop) and `>= 4.0`");
            place.withdraw("too-new");
            place.awaitCleanEnd("too-new");

            String review = apply(place, Asks.create("pet", FILE, PET.formatted(">= 3.1"), 1));
            assertThat(review).contains("pins `hashicorp/random 3.9.0`");
            assertThat(States.text(place)).contains("random_pet");
            assertThat(cacheLog(place, "operator")).containsOnlyOnce("hashicorp/random version=3.9.0 downloaded");
            assertThat(cacheLog(place, "attestor")).containsOnlyOnce("hashicorp/random version=3.9.0 downloaded");

            // Only the state names the provider now.
            apply(place, Asks.deleted("no-pet", FILE, Map.of(EffectName.Delete, 1)));
            assertThat(States.text(place)).doesNotContain("random_pet");
        }
    }

    private static String apply(TestInstallation place, InfrastructureChange change) {
        String name = change.getMetadata().getName();
        place.ask(change);
        place.await(name, Phase.AwaitingApproval);
        String review = place.voter("ada").page(name, "REVIEW.md");
        place.approve(name);
        place.await(name, Phase.Applied);
        place.awaitCleanEnd(name);
        return review;
    }

    private static String cacheLog(TestInstallation place, String role) {
        Pod pod = place.admin()
                .pods()
                .inNamespace("holdpoint-system")
                .withLabel("app.kubernetes.io/name", role)
                .list()
                .getItems()
                .getFirst();
        return place.admin().pods().resource(pod).inContainer("provider-cache").getLog();
    }
}

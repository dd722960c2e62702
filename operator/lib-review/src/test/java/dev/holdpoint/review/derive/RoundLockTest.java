package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineUpgrades;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.ProviderLock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan's lock comes from a pod that ran the change's code, so it cannot choose the engine or the providers. */
class RoundLockTest {
    private static final String H1 = PublishedProviders.hashes("any", "1.0.0").h1();
    private static final Tree TREE = PublishedProviders.tree(Map.of(
            "live/main.tf", "terraform { required_version = \">= 1.9\" }\nresource \"tls_private_key\" \"a\" {}\n"));
    private final StackSpec stack = PublishedProviders.stack();

    @BeforeEach
    void optIn() {
        stack.engine.name = EngineName.Terraform;
        stack.engine.version = "1.8.5";
        stack.engine.upgrades = EngineUpgrades.Allow;
        stack.capabilities = new CapabilitiesSpec();
        stack.capabilities.newProviders = Permission.Ask;
    }

    private Optional<String> problem(String engine, String provider) {
        String providers = new ProviderLock(
                        List.of(new ProviderLock.Entry("registry.terraform.io/" + provider, "1.0.0", H1)))
                .text();
        return RoundLock.problem(
                "shop", stack, TREE, List.of(), providers + "# program terraform " + engine + " " + H1 + "\n");
    }

    @Test
    void the_engine_must_be_the_release_that_the_configuration_selects() {
        assertThat(problem("1.9.8", "hashicorp/aws")).isEmpty();
        assertThat(problem("1.10.5", "hashicorp/aws").orElseThrow()).contains("selects 1.9.8");
        assertThat(stack.engine.version).as("the signed settings").isEqualTo("1.8.5");
    }

    @Test
    void an_unlisted_provider_must_be_one_that_the_configuration_uses() {
        assertThat(problem("1.9.8", "hashicorp/tls")).isEmpty();
        assertThat(problem("1.9.8", "acme/tls").orElseThrow()).contains("acme/tls");
        stack.capabilities.newProviders = null;
        assertThat(problem("1.9.8", "hashicorp/tls")).isPresent();
    }

    @Test
    void the_requester_must_correct_a_release_that_is_not_published() {
        assertThatThrownBy(() ->
                        StackPrograms.resolve(stack, EngineUpgrade.forTree(stack, TREE), new PublishedProviders()))
                .isInstanceOf(ProviderResolver.Unresolvable.class)
                .hasMessageContaining("selects Terraform 1.9.8, which is not published");
    }
}

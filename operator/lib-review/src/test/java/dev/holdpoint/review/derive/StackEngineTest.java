package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.BundledEngine;
import dev.holdpoint.ports.run.RunPaths;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StackEngineTest {
    private static final Optional<BundledEngine> IMAGE = Optional.of(new BundledEngine("1.11.5", "b".repeat(64)));

    private final EngineSpec engine = PublishedProviders.stack().engine;

    @Test
    void a_name_alone_means_the_bundled_engine() {
        assertThat(StackEngine.of(engine, IMAGE))
                .isEqualTo(new StackEngine(EngineName.OpenTofu, "1.11.5", "b".repeat(64)));
    }

    @Test
    void a_pinned_engine_is_never_replaced_by_the_bundled_one() {
        engine.version = "1.10.0";
        engine.sha256 = "a".repeat(64);

        assertThat(StackEngine.of(engine, IMAGE))
                .isEqualTo(new StackEngine(EngineName.OpenTofu, "1.10.0", "a".repeat(64)));
    }

    @Test
    void an_engine_that_the_image_lacks_is_for_an_administrator() {
        assertThatThrownBy(() -> StackEngine.of(engine, Optional.empty())).isInstanceOf(Stalled.class);

        engine.version = "1.10.0";
        assertThatThrownBy(() -> StackEngine.of(engine, IMAGE))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("1.10.0", "1.11.5", "remove `engine.version`");
    }

    @Test
    void a_version_is_downloaded_unless_it_is_bundled_or_comes_in_an_image() {
        StackSpec stack = PublishedProviders.stack();
        assertThat(StackEngine.isDownloaded(stack, IMAGE)).isFalse();
        stack.engine.version = "1.11.5";
        assertThat(StackEngine.isDownloaded(stack, IMAGE)).isFalse();
        stack.engine.name = EngineName.Terraform;
        assertThat(StackEngine.of(stack))
                .isEqualTo(new StackEngine(EngineName.Terraform, "1.11.5", RunPaths.DOWNLOADED_ENGINE));
        stack.engine.image = "registry.example/terraform@sha256:" + "c".repeat(64);
        assertThat(StackEngine.isDownloaded(stack, IMAGE)).isFalse();
    }

    @Test
    void a_release_that_is_too_old_is_not_downloaded() {
        StackSpec stack = PublishedProviders.stack();
        stack.engine.name = EngineName.Terraform;
        stack.engine.version = "1.5.7";
        StackEngine.demandAvailable(stack, IMAGE);

        stack.engine.version = "0.14.11";
        assertThatThrownBy(() -> StackEngine.demandAvailable(stack, IMAGE))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("Terraform 0.14.11", "1.5.7 or later");
    }

    @Test
    void a_pinned_binary_needs_a_download_or_an_image_unless_it_is_bundled() {
        StackSpec stack = PublishedProviders.stack();
        stack.providerDownloads = null;
        stack.engine.version = "1.11.5";
        stack.engine.sha256 = "b".repeat(64);
        StackEngine.demandAvailable(stack, IMAGE);

        stack.engine.sha256 = "a".repeat(64);
        assertThatThrownBy(() -> StackEngine.demandAvailable(stack, IMAGE))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("`providerDownloads`", "`engine.image`");
    }
}

package dev.holdpoint.cli.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class HandBackWarningTest {
    @Test
    void the_open_pull_request_of_a_take_in_is_named_before_anyone_signs(@TempDir Path folder) throws IOException {
        try (ObservedShop shop = new ObservedShop(folder, settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().observe = null;
                stack.getSpec().backend =
                        Shop.backend(Map.of("bucket", "states", "key", "shop", "region", "eu-west-1"));
            }
        })) {
            shop.world.takeIn(42, "ada");

            Cli declined = shop.cutover("n\n", "--undo", Shop.STACK);

            assertThat(declined.output())
                    .containsSubsequence(
                            "pull request 42 has those edits",
                            "next apply undoes them",
                            "Sign this?",
                            "Nothing was signed");
        }
    }
}

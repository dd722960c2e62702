package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ScanFinding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackendEditTest {
    private static final String BLOCK = """
            terraform {
              backend "s3" {
                bucket       = "states"
                key          = "shop.tfstate"
                use_lockfile = true
                profile      = "ada"
                endpoints    = { s3 = "https://one.example" }
              }
            }
            """;

    private static List<ScanFinding> findings(boolean writesBack, String after) {
        StackSpec stack = PublishedProviders.stack();
        stack.backend = writesBack ? new BackendSpec() : null;
        return UpgradeNotes.between(stack, tree(BLOCK), tree(after));
    }

    private static Tree tree(String backend) {
        return PublishedProviders.tree(
                Map.of(PublishedProviders.LOCK.replace(".terraform.lock.hcl", "backend.tf"), backend));
    }

    @ParameterizedTest
    @CsvSource({
        "shop.tfstate, other.tfstate, key",
        "true, false, use_lockfile",
        "one.example, two.example, endpoints.s3",
        "s3\" {, gcs\" {, type"
    })
    void another_address_or_lock_is_asked_about(String from, String to, String argument) {
        assertThat(findings(true, BLOCK.replace(from, to))).singleElement().satisfies(finding -> {
            assertThat(finding.weight()).isEqualTo(ScanFinding.Weight.ASK);
            assertThat(finding.saw()).startsWith("The backend block changes " + argument + ".");
        });
    }

    @Test
    void a_removed_block_is_asked_about() {
        assertThat(findings(true, "")).extracting(ScanFinding::rule).containsExactly("scan-backend-edit");
    }

    @Test
    void another_login_or_layout_is_not_mentioned() {
        assertThat(findings(true, "# The state\n" + BLOCK.replace("ada", "ben").replace("   ", " ")))
                .isEmpty();
    }

    @Test
    void a_stack_without_write_back_may_edit_its_block() {
        assertThat(findings(false, BLOCK.replace("shop", "other"))).isEmpty();
    }
}

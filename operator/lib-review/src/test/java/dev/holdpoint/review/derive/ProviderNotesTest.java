package dev.holdpoint.review.derive;

import static dev.holdpoint.review.derive.PublishedProviders.AWS;
import static dev.holdpoint.review.derive.PublishedProviders.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.ScanFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProviderNotesTest {
    /** @param before version in the lock file; null for no file */
    private static List<ScanFinding> notes(String before, String after, String used) {
        ProviderLock lock = new ProviderLock(List.of(new ProviderLock.Entry(
                AWS, used, PublishedProviders.hashes(AWS, used).h1())));
        return ProviderNotes.of(PublishedProviders.stack(), lock.text(), Optional.of(tree(before)), tree(after));
    }

    private static Tree tree(String locked) {
        return PublishedProviders.tree(
                locked == null ? Map.of() : Map.of(LOCK, PublishedProviders.lockFile(AWS, locked)));
    }

    @Test
    void an_unchanged_locked_version_needs_no_note() {
        assertThat(notes("6.1.0", "6.1.0", "6.1.0")).isEmpty();
    }

    @Test
    void edited_hashes_of_the_same_version_are_pointed_out() {
        ProviderLock lock = new ProviderLock(List.of(new ProviderLock.Entry(
                AWS, "6.1.0", PublishedProviders.hashes(AWS, "6.1.0").h1())));
        String before = PublishedProviders.lockFile(AWS, "6.1.0", "zh:1");

        for (String after : List.of(
                PublishedProviders.lockFile(AWS, "6.1.0"),
                PublishedProviders.lockFile(AWS, "6.1.0", "zh:1", "zh:2"),
                before.replace("opentofu.org", "terraform.io"))) {
            assertThat(ProviderNotes.of(
                            PublishedProviders.stack(),
                            lock.text(),
                            Optional.of(PublishedProviders.tree(Map.of(LOCK, before))),
                            PublishedProviders.tree(Map.of(LOCK, after))))
                    .singleElement()
                    .satisfies(note -> assertThat(note.saw()).contains("stays at 6.1.0", "edits its hashes"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "5.9.0, 5.100.0, 5.100.0, scan-provider-version, is upgraded from 5.9.0 to 5.100.0.",
        "6.2.0, 6.1.0, 6.1.0, scan-provider-version, is downgraded from 6.2.0 to 6.1.0.",
        ", 6.1.0, 6.1.0, scan-provider-version, is now locked at 6.1.0.",
        ", , 6.2.0, scan-provider-unlocked, runs at version 6.2.0.",
        "6.1.0, , 6.2.0, scan-provider-unlocked, is upgraded from 6.1.0 to 6.2.0.",
        "6.1.0, 6.1.0, 6.2.0, scan-provider-unlocked, is upgraded from 6.1.0 to 6.2.0."
    })
    void any_other_version_is_pointed_out(String before, String after, String used, String rule, String words) {
        assertThat(notes(before, after, used)).singleElement().satisfies(note -> {
            assertThat(note.rule()).isEqualTo(rule);
            assertThat(note.saw()).startsWith("Provider hashicorp/aws " + words);
            assertThat(note.weight()).isEqualTo(ScanFinding.Weight.NOTE);
        });
    }
}

package dev.holdpoint.cli.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.settings.proposal.SettingsEdit;
import dev.holdpoint.settings.proposal.SettingsProposal;
import dev.holdpoint.settings.proposal.SettingsSet;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WiderGuardTest {
    @ParameterizedTest
    @CsvSource({
        "2, aws_s3_bucket.a, aws_s3_*, false",
        "2, aws_s3_*, aws_s3_bucket.*, true",
        "1, aws_s3_bucket.a, aws_s3_*, true"
    })
    void a_guard_that_covers_more_does_not_wait_in_edition_2(
            int edition, String old, String next, boolean waits, @TempDir Path folder) {
        Shop shop = new Shop(folder);
        ChangePolicy policy = shop.policy(1);
        policy.getSpec().edition = edition;
        SettingsEdit edit =
                new SettingsEdit(Optional.of(shop.guard(1, old)), shop.guard(2, next), Set.of(), Optional.empty());
        assertThat(new SettingsProposal(new SettingsSet(List.of(shop.stack(1), policy)), List.of(edit), List.of())
                        .waits())
                .isEqualTo(waits);
    }
}

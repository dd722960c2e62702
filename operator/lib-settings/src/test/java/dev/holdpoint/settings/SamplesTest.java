package dev.holdpoint.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/install/install-by-hand.md tells people to start from. */
class SamplesTest {
    private static final Path FOLDER =
            Path.of(System.getProperty("holdpoint.root", "../..")).resolve("manifests/samples/settings");

    @Test
    void the_settings_to_start_from_are_one_of_each_kind_and_name_each_other() throws Exception {
        List<HasMetadata> all = new ArrayList<>();
        for (Path file : files()) {
            all.addAll(SettingsFile.read(file.toString(), Files.readString(file)));
        }

        assertThat(all)
                .extracting(HasMetadata::getKind)
                .containsExactly(
                        "ApproverRoster", "ChangeRepository", "ChangePolicy", "InfrastructureStack", "DeletionGuard");
        ChangePolicy policy = (ChangePolicy) all.get(2);
        InfrastructureStack stack = (InfrastructureStack) all.get(3);
        assertThat(Calendars.problem(policy.getSpec())).isEmpty();
        assertThat(stack.getSpec().repository)
                .isEqualTo(all.get(1).getMetadata().getName());
        assertThat(stack.getSpec().policies)
                .containsExactly(policy.getMetadata().getName());
        assertThat(stack.getSpec().accounts.plan).isEqualTo(stack.getMetadata().getName());
    }

    /** Somebody's own keys in the place of those that are only outlined: everything else has to be right as it stands. */
    @Test
    void the_roster_is_valid_as_soon_as_it_has_keys(@TempDir Path folder) throws Exception {
        Shop shop = new Shop(folder);
        String text = Files.readString(FOLDER.resolve("10-roster.yaml"));
        for (String name : List.of("ada", "ben", "mallory")) {
            text = text.replaceFirst("ssh-ed25519 AAAA…", shop.key(name).key().line());
        }
        ApproverRoster roster =
                (ApproverRoster) SettingsFile.read("10-roster.yaml", text).getFirst();

        assertThat(new CanonicalSettings().roster(roster)).isInstanceOf(Parsed.Ok.class);
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().toList();
        }
    }
}

package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.cli.doctor.SettingsFindings;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.ClusterSettings;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.testing.KubeServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code install} accepts the folder that the released {@code init} wrote. Its policy non-production has no stack. */
final class ReleasedFolderTest {
    @Test
    void the_folder_is_read_whole_and_its_signatures_verify() {
        InstallFolder folder = new InstallFolder(
                Path.of(System.getProperty("holdpoint.root"), "operator/app/src/test/resources/compat/66e7d4ff/init"));
        ChartValues values = ChartValues.parse(folder.values(), SettingsReader.text(folder.values()));
        FolderSettings settings = FolderSettings.read(folder.settings());

        new FolderSignatures(values.rosterPin(), Map.of()).require(settings);
        try (KubeServer kube = new KubeServer()) {
            ClusterSettings stored = new ClusterSettings(kube.client());
            stored.requireReferences(settings);
            assertThat(stored.apply(settings)).isEqualTo(6);
            assertThat(stored.apply(settings)).isZero();
            assertThat(SettingsFindings.of(kube.client()))
                    .contains(DoctorChecks.Finding.well("ChangePolicy non-production is not used by any stack"));
        }
    }
}

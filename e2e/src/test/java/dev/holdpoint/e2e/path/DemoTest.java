package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.demo.Demo;
import dev.holdpoint.devtools.demo.DemoSite;
import dev.holdpoint.devtools.demo.Show;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@code ./holdpoint demo --estate=plain} shows to newcomers, on the cluster of the other scenarios. */
@AtThePlace
final class DemoTest {
    @Test
    void every_step_of_the_demo_holds(TestInstallation place) throws IOException {
        place.first();
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        try {
            int failures = new Demo(
                            site(place.installed()),
                            new Show(new PrintStream(shown, true, StandardCharsets.UTF_8), true))
                    .play();
            assertThat(failures)
                    .as(() -> shown.toString(StandardCharsets.UTF_8))
                    .isZero();
        } finally {
            // Whoever comes next finds an agent that may ask, and nothing else.
            for (String binding : new String[] {"claude-is-cluster-admin", "cleo-is-cluster-admin"}) {
                place.admin().rbac().clusterRoleBindings().withName(binding).delete();
            }
        }
    }

    static DemoSite site(InstalledCluster installed) throws IOException {
        Path folder = installed.cache().folder("clusters", installed.name(), "demo");
        Path root = installed.root();
        GoTools tools = new GoTools(root, installed.cache(), new Progress(System.err, installed.cache()));
        return DemoSite.of(
                installed.cluster(),
                installed.installed(),
                tools,
                command(folder, Images.jar(root)),
                folder,
                Optional.empty());
    }

    /** The launcher would build first, while tests run on what it builds. */
    private static Path command(Path folder, Path jar) throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path script = Files.writeString(
                folder.resolve("holdpoint"),
                "#!/bin/sh\nexec '" + java + "' -cp '" + jar + "' dev.holdpoint.app.main.Holdpoint \"$@\"\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }
}

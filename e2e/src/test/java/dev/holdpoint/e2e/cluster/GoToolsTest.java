package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.CondaPackage;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where tools come from, and what a failed installation leaves. The real client is used by every cluster test. */
class GoToolsTest {
    private static final String INSTALLS_TOFU = """
            while [ "$1" != --prefix ]; do shift; done
            mkdir -p "$2/bin" && touch "$2/bin/tofu" && chmod +x "$2/bin/tofu"
            """;

    @TempDir
    Path folder;

    @Test
    void a_package_is_installed_once() throws IOException {
        client(INSTALLS_TOFU);
        Path tofu = tools(onPath()).binary(GoTool.TOFU);
        client("exit 1");

        assertThat(tools(onPath()).binary(GoTool.TOFU)).isEqualTo(tofu).isExecutable();
    }

    @Test
    void a_failed_installation_is_reported_and_not_taken_for_a_complete_one() throws IOException {
        client(INSTALLS_TOFU + "echo connection reset; exit 1");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> tools(onPath()).binary(GoTool.TOFU))
                    .isInstanceOf(ClusterTrouble.class)
                    .hasMessageContainingAll("opentofu==" + CondaPackage.OPENTOFU.version(), "connection reset");
        }
        client(INSTALLS_TOFU);
        assertThat(tools(onPath()).binary(GoTool.TOFU)).isExecutable();
    }

    @Test
    void the_engine_version_is_that_of_its_source() throws IOException {
        client("exit 1");
        String fromModule = tools(Map.of("PATH", folder.toString(), "HOLDPOINT_TOOLS", "go"))
                .tofuVersion();

        assertThat(tools(onPath()).tofuVersion()).isEqualTo(CondaPackage.OPENTOFU.version());
        assertThat(ClusterExtension.ROOT.resolve("devtools/tools/opentofu/go.mod"))
                .content()
                .contains("github.com/opentofu/opentofu v" + fromModule);
    }

    @Test
    void without_a_conda_client_gitea_is_unavailable_and_the_error_says_what_to_install() {
        GoTools tools = tools(onPath());

        assertThat(tools.unavailable(GoTool.TOFU)).isEmpty();
        assertThatThrownBy(() -> tools.binary(GoTool.GITEA))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("micromamba");
    }

    @Test
    void an_unknown_source_of_tools_is_refused() {
        assertThatThrownBy(() -> Conda.find(Map.of("HOLDPOINT_TOOLS", "brew")))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("HOLDPOINT_TOOLS=brew");
    }

    private Map<String, String> onPath() {
        return Map.of("PATH", folder.toString());
    }

    private void client(String script) throws IOException {
        Path client = Files.writeString(folder.resolve("micromamba"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(client, PosixFilePermissions.fromString("rwx------"));
    }

    private GoTools tools(Map<String, String> environment) {
        Cache cache = new Cache(folder.resolve("cache"));
        Progress progress = new Progress(new PrintStream(OutputStream.nullOutputStream()), cache);
        return new GoTools(ClusterExtension.ROOT, cache, progress, Optional.empty(), Conda.find(environment));
    }
}

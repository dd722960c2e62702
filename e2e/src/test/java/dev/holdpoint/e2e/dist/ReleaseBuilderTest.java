package dev.holdpoint.e2e.dist;

import static dev.holdpoint.e2e.dist.TestArchive.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.dist.ReleaseBuilder;
import dev.holdpoint.devtools.dist.ReleaseBuilder.ImageTarget;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole release, with Maven for the SBOM. */
class ReleaseBuilderTest {
    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final ReleaseBuilder builder = new ReleaseBuilder(ROOT, cache, progress);

    @TempDir
    private Path out;

    @BeforeEach
    void needsCondaAndRoot() {
        assumeTrue(Conda.find(System.getenv()).isPresent(), "a release takes Helm from conda-forge");
        ClusterExtension.trouble(true).ifPresent(why -> assumeTrue(false, why));
    }

    private String run(String... words) {
        return Command.of(words).in(out).run();
    }

    @Test
    void a_release_has_archive_image_chart_sbom_and_their_checksums() throws IOException {
        Files.writeString(out.resolve("notes.txt"), "mine");

        ReleaseBuilder.Result result = builder.build(new ImageTarget.Archive(Optional.empty()), out);

        String name = result.release().name();
        assertThat(out.toFile().list()).hasSize(7).contains("notes.txt");
        assertThat(run("sha256sum", "--check", "--strict", "SHA256SUMS").lines())
                .hasSize(5);
        assertThat(run("unzip", "-l", name + "-portable.zip"))
                .contains(name + "/bin/holdpoint.cmd", "/licenses/libraries/jackson-databind-");
        String image = result.files().get(1).toString();
        assertThat(run("tar", "-xOf", image, "manifest.json"))
                .contains("holdpoint:" + result.release().version());
        assertThat(run("tar", "-tzf", result.files().get(2).toString()))
                .contains(name + "/bin/holdpoint", "/licenses/libraries/jackson-databind-");

        String helm = new GoTools(ROOT, cache, progress).binary(GoTool.HELM).toString();
        assertThat(run(helm, "show", "chart", name + ".tgz"))
                .contains("appVersion: " + result.release().version());
        run(
                helm,
                "lint",
                name + ".tgz",
                "--set=installers={me},image=" + TestArchive.IMAGE + ",rosterPin=" + "a".repeat(64));

        JsonNode sbom =
                new ObjectMapper().readTree(out.resolve(name + ".cdx.json").toFile());
        assertThat(sbom.at("/metadata/component/name").asText()).isEqualTo("holdpoint-app");
        assertThat(sbom.path("components"))
                .extracting(component -> component.path("name").asText())
                .contains("org.eclipse.jgit", "operator-framework", "openjdk", "kubernetes-helm", "opentofu")
                .doesNotContain("junit-jupiter", "jib-core");
    }

    @Test
    void a_failed_build_leaves_no_files() {
        assertThatThrownBy(() -> builder.build(new ImageTarget.Push("Not An Image", Optional.empty()), out))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("names no image");
        assertThat(out).isEmptyDirectory();
    }
}

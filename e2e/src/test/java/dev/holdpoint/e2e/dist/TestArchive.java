package dev.holdpoint.e2e.dist;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.dist.CliArchive;
import dev.holdpoint.devtools.dist.ReleaseInfo;
import java.nio.file.Path;
import java.util.Optional;

/** The CLI archive of this checkout, built once for all tests of a JVM. */
record TestArchive(ReleaseInfo release, Path file) {
    static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();
    static final Path CORPUS = ROOT.resolve("operator/lib-review/src/test/resources/corpus");
    static final String IMAGE = "registry.example/holdpoint@sha256:" + "1".repeat(64);

    private static TestArchive built;

    static synchronized TestArchive get() {
        assumeTrue(Conda.find(System.getenv()).isPresent(), "a release takes Helm from conda-forge");
        if (built == null) {
            Cache cache = Cache.ofThisMachine();
            ReleaseInfo release = ReleaseInfo.of(ROOT, Optional.of(IMAGE));
            CliArchive archive = new CliArchive(ROOT, cache, new Progress(System.err, cache));
            built = new TestArchive(release, archive.write(release, ROOT.resolve("e2e/target/test-archive")));
        }
        return built;
    }
}

package dev.holdpoint.devtools.postgres;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Path;

/** conda-forge's build of PostgreSQL. */
public record PostgresPackage(Cache cache, Progress progress) {
    private static final String NAME = "postgresql";
    private static final String VERSION = "18.6";

    /** Installs it into the cache unless it is there, and returns the folder with its programs. */
    public Path install() {
        return conda().installWithDependencies(NAME, VERSION, cache, progress).resolve("bin");
    }

    /** The same for another folder. A copy would not do, because the programs have their folder written into them. */
    Path installIn(Path folder) {
        return conda().installOutsideCache(folder, NAME, VERSION, cache, progress)
                .resolve("bin");
    }

    private static Conda conda() {
        return Conda.find()
                .orElseThrow(() -> new ClusterTrouble(
                        "PostgreSQL comes from conda-forge, and no conda client is in use",
                        "Put micromamba, mamba or conda on the PATH and leave HOLDPOINT_TOOLS unset."));
    }
}

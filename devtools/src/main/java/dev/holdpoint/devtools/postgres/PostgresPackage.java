package dev.holdpoint.devtools.postgres;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Path;

/** conda-forge's build of PostgreSQL. */
public final class PostgresPackage {

    private static final String VERSION = "18.6";

    private PostgresPackage() {}

    /** Installs it into the cache unless it is there, and returns the folder with its programs. */
    public static Path install(Cache cache, Progress progress) {
        return Conda.find()
                .orElseThrow(() -> new ClusterTrouble(
                        "PostgreSQL comes from conda-forge, and no conda client is in use",
                        "Put micromamba, mamba or conda on the PATH and leave HOLDPOINT_TOOLS unset."))
                .installWithDependencies("postgresql", VERSION, cache, progress)
                .resolve("bin");
    }
}

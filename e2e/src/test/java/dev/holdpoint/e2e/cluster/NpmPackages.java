package dev.holdpoint.e2e.cluster;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Node.js, and the {@code node_modules} of a {@code package.json}, in the cache. */
public record NpmPackages(Path node, Path modules) {

    /** Installs the packages of a folder unless the cache has them. */
    public static NpmPackages install(Path project) {
        Cache cache = Cache.ofThisMachine();
        Path bin = Conda.find(System.getenv())
                .orElseGet(() -> abort("needs a conda client for Node.js"))
                .installWithDependencies("nodejs", "24", cache, new Progress(System.err, cache))
                .resolve("bin");
        String wanted = TextFile.readIfThere(project.resolve("package.json")).orElseThrow();
        Path folder = cache.folder("tools", project.getFileName().toString());
        if (!TextFile.readIfThere(folder.resolve(".complete")).equals(Optional.of(wanted))) {
            TextFile.write(folder.resolve("package.json"), wanted);
            Command.of(bin.resolve("npm").toString(), "install", "--no-audit", "--no-fund")
                    .with("PATH", bin + ":" + System.getenv("PATH"))
                    .in(folder)
                    .within(Duration.ofMinutes(15))
                    .run();
            TextFile.write(folder.resolve(".complete"), wanted);
        }
        return new NpmPackages(bin.resolve("node"), folder.resolve("node_modules"));
    }
}

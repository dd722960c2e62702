package dev.holdpoint.e2e.agents;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.Conda;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Installs Node.js, and the agents at the versions in {@code agents/package.json}, into the cache. */
public record AgentPrograms(Path node, Path agents) {
    static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));
    static final Path RESOURCES = ROOT.resolve("e2e/src/test/resources/agents");

    /** Skips the test on a machine that cannot run the agents offline. */
    public static AgentPrograms install() {
        Command.Result offline = Command.of(
                        "unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child", "ip", "link")
                .attempt();
        assumeTrue(offline.ok(), "needs `unshare`, `ip` and user namespaces: " + offline.output());
        Cache cache = Cache.ofThisMachine();
        Path bin = Conda.find(System.getenv())
                .orElseGet(() -> abort("needs a conda client for Node.js"))
                .installWithDependencies("nodejs", "24", cache, new Progress(System.err, cache))
                .resolve("bin");
        String wanted = TextFile.readIfThere(RESOURCES.resolve("package.json")).orElseThrow();
        Path folder = cache.folder("tools", "agents");
        if (!TextFile.readIfThere(folder.resolve(".complete")).equals(Optional.of(wanted))) {
            TextFile.write(folder.resolve("package.json"), wanted);
            Command.of(bin.resolve("npm").toString(), "install", "--no-audit", "--no-fund")
                    .with("PATH", bin + ":" + System.getenv("PATH"))
                    .in(folder)
                    .within(Duration.ofMinutes(15))
                    .run();
            TextFile.write(folder.resolve(".complete"), wanted);
        }
        return new AgentPrograms(bin.resolve("node"), folder.resolve("node_modules/.bin"));
    }
}

package dev.holdpoint.e2e.agents;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.e2e.cluster.NpmPackages;
import java.nio.file.Path;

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
        NpmPackages packages = NpmPackages.install(RESOURCES);
        return new AgentPrograms(packages.node(), packages.modules().resolve(".bin"));
    }
}

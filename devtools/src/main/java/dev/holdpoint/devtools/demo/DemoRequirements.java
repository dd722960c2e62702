package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Host;
import dev.holdpoint.devtools.cluster.HostCheck;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Pods;
import java.util.List;

/** Names everything that the demo lacks on this machine. The launcher runs it before the build, so it may use only the JDK. */
public final class DemoRequirements {
    private static final int ADMINISTRATOR_MUST_ACT = 6;

    private DemoRequirements() {}

    /** The arguments include the demo's own. */
    public static void main(String[] arguments) {
        List<String> missing =
                wantsContainers(arguments) ? missingForContainers() : HostCheck.missingForProcesses(Host.THIS);
        if (!missing.isEmpty()) {
            System.err.println("holdpoint: the demo cannot run here:");
            missing.forEach(line -> System.err.println("  - " + line));
            System.err.println("Nothing was built. The demo's output is in docs/start/demo.md.");
            System.exit(ADMINISTRATOR_MUST_ACT);
        }
    }

    static boolean wantsContainers(String[] arguments) {
        return List.of(arguments).contains("--containers");
    }

    private static List<String> missingForContainers() {
        if (!(NodeRequirements.probe() instanceof Pods.DoNotRun(String reason))) {
            return HostCheck.missing(Host.THIS, true);
        }
        return Command.of("docker", "info").attempt().ok()
                ? HostCheck.missing(Host.THIS, false)
                : List.of("Containers: " + reason + ", and no Docker Engine answers. Leave out --containers; the demo"
                        + " then needs no privilege.");
    }
}

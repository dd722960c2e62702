package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Host;
import dev.holdpoint.devtools.cluster.HostCheck;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Pods;
import java.util.ArrayList;
import java.util.List;

/** Names everything that the demo lacks on this machine. The launcher runs it before the build, so it may use only the JDK. */
public final class DemoRequirements {
    private static final int ADMINISTRATOR_MUST_ACT = 6;

    private DemoRequirements() {}

    public static void main(String[] arguments) {
        Pods pods = NodeRequirements.probe();
        boolean onK3s = pods instanceof Pods.DoNotRun
                && Command.of("docker", "info").attempt().ok();
        List<String> missing = new ArrayList<>(HostCheck.missing(Host.THIS, !onK3s));
        if (!onK3s && pods instanceof Pods.DoNotRun(String reason)) {
            missing.add("Pods: " + reason + ".");
        }
        if (!missing.isEmpty()) {
            System.err.println("holdpoint: the demo cannot run here:");
            missing.forEach(line -> System.err.println("  - " + line));
            System.err.println("Nothing was built. The demo's output is in docs/start/demo.md.");
            System.exit(ADMINISTRATOR_MUST_ACT);
        }
    }
}

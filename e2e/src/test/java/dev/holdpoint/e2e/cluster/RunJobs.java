package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Jobs as the controller writes them, for the installation that the rules of the test cluster know. */
public final class RunJobs {
    private static final Path GOLDEN =
            ClusterExtension.ROOT.resolve("operator/lib-kubernetes/src/test/resources/run-jobs");
    private static final Pattern IMAGE = Pattern.compile("registry\\.example/holdpoint@sha256:[0-9a-f]{64}");
    private static final Pattern PIN = Pattern.compile("(HOLDPOINT_ROSTER_PIN\"\\s+value: \")[0-9a-f]{64}");

    private RunJobs() {}

    /** @param kind plan, render or apply */
    public static String yaml(String kind) {
        String golden = TextFile.readIfThere(GOLDEN.resolve(kind + ".yaml")).orElseThrow();
        String ours = IMAGE.matcher(golden).replaceAll(PaperPods.INSTALLATION.image());
        return PIN.matcher(ours).replaceAll("$1" + PaperPods.INSTALLATION.rosterPin());
    }
}

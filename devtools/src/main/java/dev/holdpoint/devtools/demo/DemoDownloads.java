package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Beside;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.DebianBase;
import dev.holdpoint.devtools.image.JavaRuntime;
import dev.holdpoint.devtools.postgres.PostgresPackage;
import dev.holdpoint.devtools.registry.CondaProvider;
import java.nio.file.Path;

/**
 * Fills the cache with everything that the demo needs and that does not depend on Holdpoint's jar. The launcher compiles
 * this class by itself and runs it while Maven builds, so it may use only classes that need nothing but the JDK.
 */
public final class DemoDownloads {

    private DemoDownloads() {}

    /** The arguments are the project's root and the demo's own. */
    public static void main(String[] arguments) {
        boolean ownContainers =
                DemoRequirements.wantsContainers(arguments) && NodeRequirements.probe() instanceof Pods.Run;
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        GoTools tools = new GoTools(Path.of(arguments[0]), cache, progress);
        try {
            Beside.run(
                    () -> {
                        if (ownContainers) {
                            NodeRequirements.install(progress);
                            new DebianBase(cache, progress).tar();
                        }
                    },
                    () -> {
                        programs(tools, cache, progress);
                        if (ownContainers) {
                            tools.binary(GoTool.KUBELET);
                            new JavaRuntime(cache, progress).folder();
                        }
                    });
        } catch (ClusterTrouble e) {
            progress.say("a download failed, and is tried again after the build: " + e.getMessage());
        }
    }

    private static void programs(GoTools tools, Cache cache, Progress progress) {
        GoTool.OF_A_CLUSTER.forEach(tools::binary);
        tools.binary(GoTool.TOFU);
        if (tools.unavailable(GoTool.GITEA).isEmpty()) {
            tools.binary(GoTool.GITEA);
            tools.binary(GoTool.MINIO);
            new PostgresPackage(cache, progress).install();
            CondaProvider.RANDOM.install(cache, progress);
            CondaProvider.POSTGRESQL.install(cache, progress);
        }
    }
}

package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.LocalInstallation;

/** Starts a cluster with a node and the Git server, on which the test installs Holdpoint itself. */
public final class UpgradeCluster {
    private UpgradeCluster() {}

    public static InstalledCluster start() {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        String name = OwnClusters.name("upgrade");
        LocalInstallation local = new LocalInstallation(ClusterExtension.ROOT, cache, name, progress);
        NativeCluster cluster = ClusterExtension.alone(cache, () -> {
            ClusterExtension.stopAbandoned(cache, progress);
            NativeCluster one = ClusterExtension.named(name, cache, progress);
            ClusterExtension.orDown(one, () -> {
                one.up();
                local.surround(one);
                local.awaitImage();
            });
            return one;
        });
        return new InstalledCluster(name, ClusterExtension.ROOT, cache, cluster, local);
    }
}

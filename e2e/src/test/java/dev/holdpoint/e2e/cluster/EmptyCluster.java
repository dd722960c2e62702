package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterInstallation;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Path;

/** A cluster with a node, on which Holdpoint is not installed at first. */
public record EmptyCluster(String name, Cache cache, NativeCluster cluster) implements AutoCloseable {
    /** The name of a cluster that one test has to itself. */
    public static final String NAME = OwnClusters.name("first");

    /** The name of the cluster that the journeys of this JVM share. */
    public static final String SHARED = OwnClusters.name("journeys");

    /** @param surroundings what a team has before it installs, such as a Git server */
    public static EmptyCluster start(ClusterInstallation surroundings) {
        return start(NAME, surroundings);
    }

    /** Starts the cluster of this name, unless it is running. */
    public static EmptyCluster start(String name, ClusterInstallation surroundings) {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        return new EmptyCluster(name, cache, ClusterExtension.alone(cache, () -> {
            ClusterExtension.stopAbandoned(cache, progress);
            NativeCluster one = ClusterExtension.named(name, cache, progress);
            ClusterExtension.orDown(one, () -> one.up(surroundings));
            return one;
        }));
    }

    /** The cluster of this name, whether it is running or not. */
    public static EmptyCluster named(String name) {
        Cache cache = Cache.ofThisMachine();
        return new EmptyCluster(name, cache, ClusterExtension.named(name, cache, new Progress(System.err, cache)));
    }

    /** The folder that is deleted with the cluster. */
    public Path folder() {
        return cache.folder("clusters", name);
    }

    @Override
    public void close() {
        cluster.down();
        FileTree.delete(folder());
    }
}

package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** An API server of one test's own with nothing installed and no node, besides those that tests share. */
public record BareCluster(Path root, Cache cache, NativeCluster cluster) implements AutoCloseable {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    public static BareCluster start() {
        Cache cache = Cache.ofThisMachine();
        return new BareCluster(ROOT, cache, ClusterExtension.server(cache, name(), UnaryOperator.identity()));
    }

    private static String name() {
        return OwnClusters.name("bare");
    }

    @Override
    public void close() {
        cluster.down();
        FileTree.delete(cache.folder("clusters", name()));
    }
}

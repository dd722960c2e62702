package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** An API server of one test's own with nothing installed, besides those that tests share. */
public record BareCluster(Path root, Cache cache, NativeCluster cluster) implements AutoCloseable {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    /** Without a node, on 127.0.0.1. */
    public static BareCluster start() {
        return start(UnaryOperator.identity());
    }

    /** With a node, and so on an address that another cluster's pods can reach. */
    public static BareCluster startWithNode() {
        return start(bare -> NativeCluster.Options.of(ROOT, bare.cache(), bare.name(), bare.progress()));
    }

    private static BareCluster start(UnaryOperator<NativeCluster.Options> options) {
        Cache cache = Cache.ofThisMachine();
        return new BareCluster(ROOT, cache, ClusterExtension.server(cache, name(), options));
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

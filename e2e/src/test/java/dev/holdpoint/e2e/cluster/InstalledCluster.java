package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.devtools.install.LocalInstallation;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A cluster of this JVM's own with all of Holdpoint running on it as an installer puts it there, besides the one that
 * {@link ClusterExtension} gives.
 *
 * @param name of the cluster, which is also the name of its folder in the cache
 */
public record InstalledCluster(
        String name, Path root, Cache cache, NativeCluster cluster, LocalInstallation installed) {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    /** Why none can run here; empty when it can. */
    public static Optional<String> trouble() {
        return ClusterExtension.trouble(true);
    }

    /** @param name tells it from others of this JVM */
    public static InstalledCluster start(String name) {
        return start(name, Optional.empty(), Optional.empty());
    }

    /** One whose estate stands in a fake AWS, which runs as long as the cluster does; with Terraform, where this machine has it. */
    public static InstalledCluster on(FakeAws aws) {
        return start("aws", Optional.of(aws), EngineProgram.terraform());
    }

    /** One with the repository of {@code examples/shop} on Gitea. */
    public static InstalledCluster withExample() {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        String name = OwnClusters.name("example");
        ExampleShop shop = new ExampleShop(ROOT, cache, name, progress);
        return start(name, cache, progress, new LocalInstallation(ROOT, cache, name, progress).with(shop));
    }

    private static InstalledCluster start(String kind, Optional<FakeAws> aws, Optional<EngineProgram> engine) {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        String name = OwnClusters.name(kind);
        LocalInstallation usual = new LocalInstallation(ROOT, cache, name, progress, aws);
        return start(name, cache, progress, engine.map(usual::withEngine).orElse(usual));
    }

    private static InstalledCluster start(String name, Cache cache, Progress progress, LocalInstallation installation) {
        NativeCluster cluster = ClusterExtension.alone(cache, () -> {
            ClusterExtension.stopAbandoned(cache, progress);
            NativeCluster one = ClusterExtension.named(name, cache, progress);
            ClusterExtension.orDown(one, () -> one.up(installation));
            return one;
        });
        ClusterExtension.orDown(cluster, () -> installation.install(cluster));
        return new InstalledCluster(name, ROOT, cache, cluster, installation);
    }

    /** A folder for the people's clones, deleted with the cluster. */
    public Path folder() {
        return cache.folder("clusters", name, "clones");
    }

    public void stop() {
        cluster.down();
        FileTree.delete(cache.folder("clusters", name));
    }
}

package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.Jib;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An image with one provider, as a stack's settings name it: the unpacked package below {@code /providers}, and the
 * base's {@code /bin/cp} by which a run's init container copies it out.
 */
public final class ProviderImage {
    private static final String NAME = "localhost/provider-aws";
    private static final String USER = "65532:65532";

    private final Cache cache;
    private final Progress progress;

    public ProviderImage(Cache cache, Progress progress) {
        this.cache = cache;
        this.progress = progress;
    }

    /**
     * Builds it when it is not in the cache and makes it known to the cluster.
     *
     * @return its reference by digest
     */
    public String importTo(LocalCluster cluster, ProviderPackage provider, String h1) {
        return cluster.pods() instanceof Pods.AsProcesses node
                ? node.images().add(NAME, Map.of(inImage(provider), provider.folder()), List.of())
                : cluster.importImage(tar(provider, h1), NAME);
    }

    private static String inImage(ProviderPackage provider) {
        return "/providers/" + provider.mirror().relativize(provider.folder());
    }

    private Path tar(ProviderPackage provider, String h1) {
        Path base = RegistryBase.forLocalCluster(cache, progress);
        String key = Digest.of(h1 + "\n" + base).substring(0, 16);
        Path tar = cache.folder("images").resolve("provider-aws-" + key + ".tar");
        if (!Files.exists(tar)) {
            progress.step(
                    "building the image " + NAME,
                    () -> LocalImage.write(
                            Optional.of(base),
                            Jib.fromScratch()
                                    .addFileEntriesLayer(Layers.tree("provider", provider.folder(), inImage(provider)))
                                    .setUser(USER)
                                    .setEntrypoint("/bin/true"),
                            NAME,
                            tar));
        }
        return tar;
    }
}

package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.JibContainer;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/** Writes compressed images with Jib, to tar files or a registry. Unchanged layers come from the cache. */
final class ImageOutput {
    private final Cache cache;

    ImageOutput(Cache cache) {
        this.cache = cache;
    }

    /** @param base the image's base, if it must be pulled from a registry */
    Path write(JibContainerBuilder image, String name, Path tar, Optional<ImageReference> base) {
        try {
            containerize(
                    image,
                    Containerizer.to(TarImage.at(tar).named(name))
                            .setOfflineMode(base.isEmpty())
                            .setAllowInsecureRegistries(
                                    base.filter(Registries::isThisMachine).isPresent()));
            return tar;
        } catch (InvalidImageReferenceException | RegistryException | ExecutionException e) {
            throw new ClusterTrouble(
                    "cannot build the image " + name + ": " + e.getMessage(),
                    base.isPresent()
                            ? "Check that this machine can pull " + base.get() + ", and run the command again."
                            : "Remove the folder jib in the cache and run the command again; report it if it stays.",
                    e);
        }
    }

    /** Pushes it and returns its name by digest. */
    String push(JibContainerBuilder image, ImageReference to) {
        try {
            RegistryImage target = Registries.image(to);
            Containerizer output = Containerizer.to(target).setAllowInsecureRegistries(Registries.isThisMachine(to));
            return to.getRegistry() + "/" + to.getRepository() + "@"
                    + containerize(image, output).getDigest();
        } catch (RegistryException | ExecutionException e) {
            throw new ClusterTrouble(
                    "cannot push the image " + to + ": " + e.getMessage(),
                    "Log in to the registry (docker login, podman login), check that the names of --to and --base exist and"
                            + " that this machine reaches them, and run the command again.",
                    e);
        }
    }

    private JibContainer containerize(JibContainerBuilder image, Containerizer output)
            throws RegistryException, ExecutionException {
        try {
            return image.containerize(output.setBaseImageLayersCache(cache.folder("jib", "base"))
                    .setApplicationLayersCache(cache.folder("jib", "application"))
                    .setToolName("holdpoint"));
        } catch (IOException | CacheDirectoryCreationException e) {
            throw new ClusterTrouble(
                    "cannot write an image: " + e.getMessage(), "Make room on the disk and run the command again.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterTrouble("interrupted while writing an image", "Run the command again.", e);
        }
    }
}

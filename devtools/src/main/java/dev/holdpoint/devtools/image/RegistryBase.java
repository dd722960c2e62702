package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** The base of a local cluster's images for a user without root, who cannot run debootstrap. It is pulled once. */
public record RegistryBase(String image, Cache cache, Progress progress) {
    /** Docker's official {@code buildpack-deps:trixie-curl}: Debian 13 with CA certificates, for amd64 and arm64. */
    private static final String PINNED =
            "buildpack-deps@sha256:5b31f24d6db31f2fa8c41615fe4a9b516a862801f8fa5681f37ffc665d41b4c4";

    /** The base for images that never leave this machine, as a tar file. */
    static Path forLocalCluster(Cache cache, Progress progress) {
        DebianBase debian = new DebianBase(cache, progress);
        return debian.isAvailable() ? debian.tar() : new RegistryBase(PINNED, cache, progress).tar();
    }

    public Path tar() {
        Path folder = cache.folder("images", "base-" + Digest.of(image).substring(0, 16));
        Path tar = folder.resolve("base.tar");
        if (!Files.exists(tar)) {
            progress.step("pulling the base image " + image, () -> pull(folder, tar));
        }
        return tar;
    }

    private void pull(Path folder, Path tar) {
        ImageReference reference = Registries.pinned(image);
        Path users = TextFile.write(folder.resolve("passwd"), "root:x:0:0::/root:/bin/sh\n" + DebianBase.USER);
        JibContainerBuilder base =
                Registries.base(reference).addFileEntriesLayer(Layers.file("users", users, "/etc/passwd"));
        Path unfinished = new ImageOutput(cache)
                .write(base, "localhost/base", folder.resolve("base.tar.unfinished"), Optional.of(reference));
        try {
            Files.move(unfinished, tar, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + tar, e);
        }
    }
}

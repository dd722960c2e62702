package dev.holdpoint.devtools.dist;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.image.Architecture;
import dev.holdpoint.devtools.image.Images;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * The version of a release, and the image that it installs.
 *
 * @param image by digest; empty if the image is in no registry yet
 * @param architecture of that image; empty if it was built elsewhere
 */
public record ReleaseInfo(String version, Optional<String> image, Optional<String> architecture) {
    /** Takes the version from the built jar, so that file names and {@code holdpoint version} cannot disagree. The image is one that this machine built. */
    public static ReleaseInfo of(Path projectRoot, Optional<String> image) {
        Path jar = Images.jar(projectRoot);
        try (JarFile file = new JarFile(jar.toFile())) {
            String version = Optional.ofNullable(file.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION))
                    .orElseThrow(() -> new ClusterTrouble(
                            jar + " has no Implementation-Version", "Delete it and run the command again."));
            return new ReleaseInfo(version, image, image.map(built -> Architecture.ofThisMachine()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + jar, e);
        }
    }

    /** The start of every file name of the release. */
    public String name() {
        return "holdpoint-" + version;
    }

    /** The text of {@code release.properties}. */
    String properties() {
        return "version=" + version + "\n"
                + image.map(it -> "image=" + it + "\n").orElse("")
                + architecture.map(it -> "architecture=" + it + "\n").orElse("");
    }
}

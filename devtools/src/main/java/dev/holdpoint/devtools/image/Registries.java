package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.frontend.CredentialRetrieverFactory;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import java.util.Set;
import java.util.regex.Pattern;

/** Images in registries, named as {@code docker pull} names them, with the credentials that a login left. */
final class Registries {
    private static final Pattern THIS_MACHINE = Pattern.compile("(localhost|127\\.0\\.0\\.1)(:[0-9]+)?");

    private Registries() {}

    static ImageReference reference(String name) {
        try {
            return ImageReference.parse(name);
        } catch (InvalidImageReferenceException e) {
            throw new ClusterTrouble(
                    "'" + name + "' names no image: " + e.getMessage(),
                    "Write REGISTRY/NAME, REGISTRY/NAME:TAG or REGISTRY/NAME@sha256:…",
                    e);
        }
    }

    /** A tag can be another image tomorrow; what runs with the rights of a gate is named by its digest. */
    static ImageReference pinned(String name) {
        ImageReference reference = reference(name);
        if (reference.getDigest().isEmpty()) {
            throw new ClusterTrouble(
                    "the base image " + name + " is not named by digest",
                    "Name it as NAME@sha256:…; `docker buildx imagetools inspect " + name + "` prints the digest.");
        }
        return reference;
    }

    static RegistryImage image(ImageReference reference) {
        CredentialRetrieverFactory credentials = CredentialRetrieverFactory.forImage(reference, event -> {});
        return RegistryImage.named(reference)
                .addCredentialRetriever(credentials.dockerConfig())
                .addCredentialRetriever(credentials.wellKnownCredentialHelpers());
    }

    /** Java and the engine are this machine's. Of an image for several processors, Jib would take amd64. */
    static JibContainerBuilder base(ImageReference reference) {
        return Jib.from(image(reference)).setPlatforms(Set.of(new Platform(Architecture.ofThisMachine(), "linux")));
    }

    /** Only a registry on this machine may speak without TLS. */
    static boolean isThisMachine(ImageReference reference) {
        return THIS_MACHINE.matcher(reference.getRegistry()).matches();
    }
}

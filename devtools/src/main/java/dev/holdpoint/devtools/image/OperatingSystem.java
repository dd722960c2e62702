package dev.holdpoint.devtools.image;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import java.util.Locale;

/** The systems on which a Java runtime is built for a release. */
public enum OperatingSystem {
    LINUX,
    DARWIN;

    public static OperatingSystem ofThisMachine() {
        String name = System.getProperty("os.name");
        return switch (name) {
            case "Linux" -> LINUX;
            case "Mac OS X" -> DARWIN;
            default ->
                throw new ClusterTrouble(
                        "a Java runtime cannot be built on " + name,
                        "Build on Linux or macOS, or build only the portable archive with `dist --portable`.");
        };
    }

    /** An image contains this machine's Java and OpenTofu. */
    public static void requireLinuxForImage() {
        if (ofThisMachine() != LINUX) {
            throw new ClusterTrouble(
                    "an image can be built only on Linux",
                    "Build it there and name it with `dist --image`, or build only the CLI with `dist --portable`.");
        }
    }

    /** As Terraform and Helm name their downloads. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package dev.holdpoint.devtools.aws;

import java.nio.file.Path;

/**
 * An unpacked provider in a filesystem mirror.
 *
 * @param folder {@code <host>/<namespace>/<type>/<version>/<os>_<arch>} below {@link #mirror}
 * @see <a href="https://opentofu.org/docs/cli/config/config-file/#implied-local-mirror-directories">the layout</a>
 */
public record ProviderPackage(Path folder) {
    private static final int DEPTH_TO_PROGRAM = 6;

    /** As the engines call this machine's kind in such a path. */
    public static String platform() {
        return "linux_" + (System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64");
    }

    /** As {@code hashicorp/aws}. */
    public String source() {
        Path type = folder.getParent().getParent();
        return type.getParent().getFileName() + "/" + type.getFileName();
    }

    /** As {@code 5.100.0}. */
    public String version() {
        return folder.getParent().getFileName().toString();
    }

    /** The root that holds the hosts' folders. */
    public Path mirror() {
        Path root = folder;
        for (int i = 1; i < DEPTH_TO_PROGRAM; i++) {
            root = root.getParent();
        }
        return root;
    }
}

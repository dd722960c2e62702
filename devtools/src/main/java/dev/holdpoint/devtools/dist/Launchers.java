package dev.holdpoint.devtools.dist;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Architecture;
import dev.holdpoint.devtools.image.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/** Writes the scripts in an archive's {@code bin}, each also under the name of a kubectl plugin. */
final class Launchers {
    private Launchers() {}

    /** For an archive with the runtime of this machine. */
    static void withRuntime(Path bin, List<String> flags) {
        OperatingSystem system = OperatingSystem.ofThisMachine();
        String needs = switch (system) {
            case LINUX -> "Linux with glibc";
            case DARWIN -> "macOS";
        };
        write(
                bin,
                "",
                template("launcher.sh")
                        .replace("@LOADER@", loader(system))
                        .replace("@PLATFORM@", needs + " on " + Architecture.ofThisMachine())
                        .replace("@FLAGS@", String.join(" ", flags)));
    }

    /** For the archive that uses the Java of the user's machine. */
    static void portable(Path bin) {
        write(bin, "", template("portable.sh"));
        // cmd.exe can miss labels in a file without carriage returns.
        write(bin, ".cmd", template("portable.cmd").replaceAll("\r?\n", "\r\n"));
    }

    /** The path of the dynamic loader, which each ABI fixes. */
    private static String loader(OperatingSystem system) {
        String platform = system + "/" + Architecture.ofThisMachine();
        return switch (platform) {
            case "linux/amd64" -> "/lib64/ld-linux-x86-64.so.2";
            case "linux/arm64" -> "/lib/ld-linux-aarch64.so.1";
            case "darwin/amd64", "darwin/arm64" -> "/usr/lib/dyld";
            default ->
                throw new ClusterTrouble(
                        "an archive with a runtime cannot be built on " + platform,
                        "Build it on amd64 or arm64, or use `dist --portable`.");
        };
    }

    private static String template(String name) {
        try (InputStream in = Launchers.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }

    private static void write(Path bin, String extension, String script) {
        try {
            for (String name : List.of("holdpoint", "kubectl-holdpoint")) {
                Path launcher = TextFile.write(bin.resolve(name + extension), script);
                Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the launchers into " + bin, e);
        }
    }
}

package dev.holdpoint.devtools.image;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A JDK on this machine, from which the runtime of an image or an archive is made. */
public record Jdk(Path home) {
    /** The launcher installs the same one where it finds no JDK. */
    private static final String FROM_CONDA = "25";

    /** Every program that was linked against glibc 2.34 or newer needs a symbol of this version to start. */
    private static final String RECENT_GLIBC = "GLIBC_2.34";

    /** Nix and Homebrew name a loader of their own, and Alpine names musl's. */
    private static final Pattern STANDARD_LOADER = Pattern.compile("(?<![\\w.-])/lib(64)?/ld-linux");

    public static Jdk running() {
        return new Jdk(Path.of(System.getProperty("java.home")));
    }

    /** This JDK if its runtime starts on other Linux distributions, and else conda-forge's, which does. */
    public Jdk orPortable(Cache cache, Progress progress) {
        if (OperatingSystem.ofThisMachine() != OperatingSystem.LINUX || isPortable()) {
            return this;
        }
        Conda conda = Conda.find()
                .orElseThrow(
                        () -> new ClusterTrouble(
                                "the JDK in " + home
                                        + " depends on this Linux distribution, so it would not start in the image",
                                "Name a Temurin JDK in HOLDPOINT_JAVA_HOME, or put micromamba on the PATH and unset HOLDPOINT_TOOLS."));
        return new Jdk(conda.installWithDependencies("openjdk", FROM_CONDA, cache, progress)
                .resolve("lib/jvm"));
    }

    /**
     * Vendors such as Temurin build against an old glibc. A distribution builds against its own, and keeps the JDK's
     * configuration in {@code /etc}, from where it may include more of the system's files.
     */
    public boolean isPortable() {
        try {
            String launcher = Files.readString(home.resolve("bin/java"), StandardCharsets.ISO_8859_1);
            return STANDARD_LOADER.matcher(launcher).find()
                    && !launcher.contains(RECENT_GLIBC)
                    && home.resolve("conf/security/java.security").toRealPath().startsWith(home.toRealPath());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the JDK in " + home, e);
        }
    }

    /** A field of the JDK's file {@code release}, such as {@code JAVA_VERSION}. */
    public String release(String field) {
        Path file = home.resolve("release");
        return TextFile.readIfThere(file)
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(field + "="))
                .map(line -> line.substring(field.length() + 1).replace("\"", ""))
                .findFirst()
                .orElseThrow(() ->
                        new ClusterTrouble(file + " lacks " + field, "Name a Temurin JDK in HOLDPOINT_JAVA_HOME."));
    }
}

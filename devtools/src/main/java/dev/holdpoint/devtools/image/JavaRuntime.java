package dev.holdpoint.devtools.image;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a JDK that the jar needs, cut out by jlink. Its files have the time that an image layer gives
 * them, because the JVM maps an archive of classes only beside files of the very time that it was made beside.
 */
public final class JavaRuntime {
    /** What {@code jdeps} finds in the jar without the optional java.desktop, and what is found at run time only. */
    private static final List<String> MODULES = List.of(
            "java.base",
            "java.logging",
            "java.management",
            "java.naming",
            "java.net.http",
            "java.security.jgss",
            "java.sql",
            "java.xml",
            "jdk.crypto.ec",
            "jdk.httpserver",
            "jdk.management",
            "jdk.unsupported",
            "jdk.zipfs");

    /** Sources, the compiler's data, fonts, and class archives, of which the image has its own. */
    private static final Pattern NOT_NEEDED = Pattern.compile("src\\.zip|ct\\.sym|.*\\.(ttf|jsa)");

    private final Jdk host;
    private final Cache cache;
    private final Progress progress;

    public JavaRuntime(Cache cache, Progress progress) {
        this(Jdk.running(), cache, progress);
    }

    /** @param host it is replaced if its runtime would not start in the image */
    public JavaRuntime(Jdk host, Cache cache, Progress progress) {
        this.host = host;
        this.cache = cache;
        this.progress = progress;
    }

    /** The JDK that the runtime is made from. */
    public Jdk jdk() {
        return host.orPortable(cache, progress);
    }

    /** Folder with {@code bin/java}. */
    public Path folder() {
        Jdk jdk = jdk();
        Path folder = cache.folder("images").resolve("java-" + jdk.release("JAVA_RUNTIME_VERSION") + "-2");
        if (!Files.isDirectory(folder)) {
            if (!jdk.equals(host)) {
                progress.say("the JDK in " + host.home()
                        + " depends on this Linux distribution, so the image gets conda-forge's runtime");
            }
            progress.step("cutting the Java runtime with jlink", () -> link(jdk.home(), folder));
        }
        return folder;
    }

    private void link(Path jdk, Path folder) {
        Path unfinished = folder.resolveSibling(folder.getFileName() + ".unfinished");
        FileTree.delete(unfinished);
        Command jlink = Command.of(
                        jdk.resolve("bin/jlink").toString(),
                        "--add-modules",
                        String.join(",", MODULES),
                        "--strip-debug",
                        "--no-man-pages",
                        "--no-header-files",
                        "--output",
                        unfinished.toString())
                .within(Duration.ofMinutes(5));
        if (Files.isDirectory(jdk.resolve("jmods"))) {
            jlink.run();
        } else if (jlink.attempt() instanceof Command.Result(int exit, String output) && exit != 0) {
            progress.say("this JDK has no jmods, so its whole runtime is copied, which is larger (jlink: "
                    + output.strip() + ")");
            FileTree.delete(unfinished);
            copy(jdk, unfinished);
        }
        FileTree.delete(unfinished.resolve("legal"));
        ImageTime.set(unfinished);
        try {
            Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + folder, e);
        }
    }

    /** For a JDK such as conda-forge's. Links become copies, since they may lead out of the JDK. */
    private static void copy(Path jdk, Path target) {
        for (String part : List.of("bin/java", "conf", "lib", "release")) {
            try (Stream<Path> all = Files.walk(jdk.resolve(part), FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    if (!NOT_NEEDED.matcher(file.getFileName().toString()).matches()) {
                        Path copy = target.resolve(jdk.relativize(file));
                        Files.createDirectories(copy.getParent());
                        Files.copy(file, copy);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot copy " + jdk.resolve(part), e);
            }
        }
    }
}

package dev.holdpoint.devtools.image;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * The base image where no registry is asked: Debian's smallest set of packages and its certificate authorities, made by
 * debootstrap as root, without documentation, without set-uid programs. Made once and kept in the cache.
 *
 * @see <a href="https://github.com/moby/docker-image-spec">the image tar of docker save</a>
 */
public final class DebianBase {
    /** The line of /etc/passwd. Some programs refuse to run as a user whom no file names. */
    static final String USER = "holdpoint:x:65532:65532::/tmp:/usr/sbin/nologin\n";

    private static final String SUITE = "bookworm";
    private static final List<String> NOT_NEEDED = List.of(
            "usr/share/doc",
            "usr/share/man",
            "usr/share/locale",
            "usr/share/info",
            "usr/share/lintian",
            "var/cache",
            "var/lib/apt/lists",
            "var/log",
            "debootstrap");

    private final Cache cache;
    private final Progress progress;

    public DebianBase(Cache cache, Progress progress) {
        this.cache = cache;
        this.progress = progress;
    }

    /** Whether it is in the cache, or this user can make it. */
    boolean isAvailable() {
        return Files.exists(file()) || canBeMade();
    }

    private static boolean canBeMade() {
        return System.getProperty("user.name").equals("root")
                && Command.of("debootstrap", "--version").attempt().ok();
    }

    private Path file() {
        return cache.folder("images", "debian-" + SUITE + "-1").resolve("base.tar");
    }

    public Path tar() {
        Path tar = file();
        if (!Files.exists(tar)) {
            progress.step("making the base image with debootstrap", () -> make(tar.getParent(), tar));
        }
        return tar;
    }

    private static void make(Path folder, Path tar) {
        Path rootfs = folder.resolve("rootfs");
        if (!canBeMade()) {
            throw new ClusterTrouble(
                    "the default base image needs root and debootstrap",
                    "Install debootstrap and run the command as root, or name a base image with --base.");
        }
        FileTree.delete(rootfs);
        // Without dpkg, as on Fedora, debootstrap may not know the architecture.
        Command.of(
                        "debootstrap",
                        "--arch=" + Architecture.ofThisMachine(),
                        "--variant=minbase",
                        "--include=ca-certificates",
                        SUITE,
                        rootfs.toString())
                .withUserEnvironment()
                .within(Duration.ofMinutes(20))
                .run();
        NOT_NEEDED.forEach(name -> FileTree.delete(rootfs.resolve(name)));
        Command.of(
                        "find",
                        rootfs.toString(),
                        "-xdev",
                        "-type",
                        "f",
                        "-perm",
                        "/6000",
                        "-exec",
                        "chmod",
                        "a-s",
                        "{}",
                        "+")
                .run();
        addUser(rootfs);
        Path layer = folder.resolve("layer.tar");
        Command.of(
                        "tar",
                        "--sort=name",
                        "--mtime=@1",
                        "--numeric-owner",
                        "--exclude=./dev/*",
                        "-C",
                        rootfs.toString(),
                        "-cf",
                        layer.toString(),
                        ".")
                .run();
        pack(folder, layer, tar);
        FileTree.delete(rootfs);
        FileTree.delete(layer);
    }

    private static void addUser(Path rootfs) {
        try {
            Files.writeString(rootfs.resolve("etc/passwd"), USER, StandardOpenOption.APPEND);
            Files.writeString(rootfs.resolve("etc/group"), "holdpoint:x:65532:\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void pack(Path folder, Path layer, Path tar) {
        String configuration = """
                {"architecture": "%s", "os": "linux", "config": {},
                 "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}
                """.formatted(Architecture.ofThisMachine(), Digest.of(layer));
        TextFile.write(folder.resolve("config.json"), configuration);
        TextFile.write(
                folder.resolve("manifest.json"),
                "[{\"Config\": \"config.json\", \"RepoTags\": [\"localhost/base:1\"], \"Layers\": [\"layer.tar\"]}]\n");
        Path unfinished = folder.resolve("base.tar.unfinished");
        Command.of(
                        "tar",
                        "-C",
                        folder.toString(),
                        "-cf",
                        unfinished.toString(),
                        "manifest.json",
                        "config.json",
                        "layer.tar")
                .run();
        try {
            Files.move(unfinished, tar, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + tar, e);
        }
    }
}

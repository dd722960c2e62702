package dev.holdpoint.runner;

import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.plan.ProviderLock.Reading.Sound;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.run.RunPaths;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The provider filesystem mirror that the engine sees. It has a link to the unpacked package of each provider in the
 * lock and nothing else, so no other content of an image can be installed. Each package is linked under both registry
 * hosts by which the engines know it.
 *
 * <p>A large package takes seconds to hash, and the engines hash it twice in {@code init} and once in each other command.
 * So {@code init}, which starts no provider, sees only empty placeholders. For the other commands, the engine's lock has
 * no hash for a downloaded package: the sidecar has checked it, on a volume that the engine can only read.
 */
final class Mirror {
    private static final List<String> OWN_HOSTS = List.of("registry.terraform.io", "registry.opentofu.org");

    private static final int MAX_LOCK = 1 << 20;

    private final RunPaths paths;
    private final Path file;
    private final ProviderLock lock;

    /** @param folder the engine's working directory, with its dependency lock in it; without one it gets no provider */
    Mirror(RunPaths paths, Path folder) throws IOException {
        this(paths, folder.resolve(WorkDir.LOCK), read(folder.resolve(WorkDir.LOCK)));
    }

    private Mirror(RunPaths paths, Path file, ProviderLock lock) {
        this.paths = paths;
        this.file = file;
        this.lock = lock;
    }

    private static ProviderLock read(Path file) throws IOException {
        return Files.exists(file) && ProviderLock.read(Files.readString(file)) instanceof Sound(var read)
                ? read
                : ProviderLock.NONE;
    }

    /** Where it lies. */
    static Path of(RunPaths paths) {
        return paths.work().resolve("mirror");
    }

    /** Which package of the lock is not in this pod. */
    Optional<String> missing() {
        return lock.entries().stream()
                .filter(entry -> find(entry).isEmpty())
                .findFirst()
                .map(entry -> "the images of the stack's providers contain no unpacked " + entry.address() + " "
                        + entry.version() + " for " + ProviderCache.PLATFORM
                        + "; name one that does and sign the stack again");
    }

    /** Prepares for {@code init}. */
    void layPlaceholders() throws IOException {
        List<ProviderLock.Entry> placeholders = new ArrayList<>();
        for (ProviderLock.Entry entry : lock.entries()) {
            String program = "terraform-provider-" + Path.of(entry.address()).getFileName();
            Path folder =
                    Files.createDirectories(paths.work().resolve("placeholders").resolve(program));
            Files.writeString(folder.resolve(program), "");
            link(of(paths), entry, folder);
            placeholders.add(new ProviderLock.Entry(entry.address(), entry.version(), PackageHash.of(folder)));
        }
        if (!placeholders.isEmpty()) {
            Files.writeString(file, new ProviderLock(placeholders).text());
        }
    }

    /** Without the providers that {@code init} removed from the lock, because neither configuration nor state needs them. */
    Mirror pruned() throws IOException {
        String left = lock.entries().isEmpty() ? "" : Files.readString(file);
        return new Mirror(
                paths,
                file,
                new ProviderLock(lock.entries().stream()
                        .filter(entry -> left.contains(header(entry)))
                        .toList()));
    }

    /** Installs the packages into an engine's data folder as {@code init} would, for {@code plan}. */
    void install(Path data) throws IOException {
        install(data, "");
    }

    /**
     * The same for a command that reads the saved plan. The engine applies a plan only with the lock that it was made
     * with, and a plan from an earlier release has every hash.
     */
    void installForSavedPlan(Path data) throws IOException {
        install(data, lock.entries().isEmpty() ? "" : lockOfSavedPlan());
    }

    private void install(Path data, String planned) throws IOException {
        StringBuilder text = new StringBuilder();
        for (ProviderLock.Entry entry : lock.entries()) {
            Path found = find(entry).orElseThrow();
            link(of(paths), entry, found);
            link(data.resolve("providers"), entry, found);
            text.append(
                    isDownloaded(entry) && !planned.contains(entry.h1())
                            ? header(entry) + " {\n  version = \"" + entry.version() + "\"\n}\n"
                            : new ProviderLock(List.of(entry)).text());
        }
        if (!text.isEmpty()) {
            Files.writeString(file, text);
        }
    }

    /** Writes the lock with all its hashes, which the sidecar delivers with the plan. */
    void pin() throws IOException {
        if (!lock.entries().isEmpty()) {
            Files.writeString(file, lock.text());
        }
    }

    private String lockOfSavedPlan() throws IOException {
        try (ZipFile plan = new ZipFile(paths.plan().toFile())) {
            ZipEntry entry = plan.getEntry(WorkDir.LOCK);
            return entry == null
                    ? ""
                    : new String(plan.getInputStream(entry).readNBytes(MAX_LOCK), StandardCharsets.UTF_8);
        } catch (ZipException | EOFException e) {
            // The engine refuses this file, and says why.
            return "";
        }
    }

    private static String header(ProviderLock.Entry entry) {
        return "provider \"" + entry.address() + "\"";
    }

    private static void link(Path root, ProviderLock.Entry entry, Path target) throws IOException {
        Path link = root.resolve(place(entry.address(), entry.version()));
        Files.createDirectories(link.getParent());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, target);
    }

    /**
     * Which package from an image differs from its lock entry. The engine refuses such a package itself; this finds the
     * words for it.
     */
    Optional<String> otherPackage() throws IOException {
        for (ProviderLock.Entry entry : lock.entries()) {
            String h1 = isDownloaded(entry)
                    ? entry.h1()
                    : PackageHash.of(find(entry).orElseThrow());
            if (!h1.equals(entry.h1())) {
                return Optional.of("the package of the provider " + entry.address() + " " + entry.version()
                        + " has the hash " + h1 + ", and the stack's settings name " + entry.h1()
                        + "; if the image is right, correct `h1` and sign the stack again");
            }
        }
        return Optional.empty();
    }

    private boolean isDownloaded(ProviderLock.Entry entry) {
        return Files.isDirectory(download(entry), LinkOption.NOFOLLOW_LINKS);
    }

    private Path download(ProviderLock.Entry entry) {
        return paths.downloads().resolve(PackageHash.folderName(entry.h1()));
    }

    private Optional<Path> find(ProviderLock.Entry entry) {
        String host = entry.address().substring(0, entry.address().indexOf('/'));
        String rest = entry.address().substring(host.length());
        Stream<String> hosts = OWN_HOSTS.contains(host)
                ? Stream.concat(Stream.of(host), OWN_HOSTS.stream().filter(other -> !other.equals(host)))
                : Stream.of(host);
        return Stream.concat(
                        Stream.of(download(entry)),
                        hosts.map(name -> paths.providers().resolve(place(name + rest, entry.version()))))
                .filter(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
                .findFirst();
    }

    private static Path place(String address, String version) {
        return Path.of(address, version, ProviderCache.PLATFORM);
    }
}

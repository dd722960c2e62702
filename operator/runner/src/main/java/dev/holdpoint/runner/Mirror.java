package dev.holdpoint.runner;

import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.plan.ProviderLock.Reading.Sound;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.RunPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The provider filesystem mirror that the engine sees. It has a link to the unpacked package of each provider in the
 * lock and nothing else, so no other content of an image can be installed. Each package is linked under both registry
 * hosts by which the engines know it.
 */
final class Mirror {
    private static final List<String> OWN_HOSTS = List.of("registry.terraform.io", "registry.opentofu.org");

    private final Path links;
    private final Path packages;
    private final Path downloads;
    private final Path file;
    private final ProviderLock lock;

    /** @param folder the engine's working directory, with its dependency lock in it; without one it gets no provider */
    Mirror(RunPaths paths, Path folder) throws IOException {
        this.links = of(paths);
        this.packages = paths.providers();
        this.downloads = paths.downloads();
        this.file = folder.resolve(WorkDir.LOCK);
        this.lock = Files.exists(file) && ProviderLock.read(Files.readString(file)) instanceof Sound(var read)
                ? read
                : ProviderLock.NONE;
    }

    /** Where it lies. */
    static Path of(RunPaths paths) {
        return paths.work().resolve("mirror");
    }

    /** Lays the links; says which package is missing, or nothing. */
    Optional<String> lay() throws IOException {
        return link(links);
    }

    /**
     * Installs the packages into an engine's data folder as {@code init} would, for commands that need nothing else of
     * {@code init}. The engine still checks each package's hash before it starts it.
     *
     * @return which package is missing, or nothing
     */
    Optional<String> install(Path data) throws IOException {
        Optional<String> missing = lay();
        return missing.isPresent() ? missing : link(data.resolve("providers"));
    }

    /**
     * Undoes the pruning of an {@code init} that saw no state. A plan that destroys a provider's last resource needs that
     * provider, although the configuration no longer names it.
     *
     * @return which package is missing, or nothing
     */
    Optional<String> restore(Path data) throws IOException {
        if (!lock.entries().isEmpty()) {
            Files.writeString(file, lock.text());
        }
        return install(data);
    }

    private Optional<String> link(Path root) throws IOException {
        for (ProviderLock.Entry entry : lock.entries()) {
            Optional<Path> found = find(entry);
            if (found.isEmpty()) {
                return Optional.of("the images of the stack's providers hold no unpacked " + entry.address() + " "
                        + entry.version() + " for " + ProviderCache.PLATFORM
                        + "; name one that does and sign the stack again");
            }
            Path link = root.resolve(place(entry.address(), entry.version()));
            Files.createDirectories(link.getParent());
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, found.get());
        }
        return Optional.empty();
    }

    /**
     * Which package is not the one that its lock entry pins. The engine itself compares every package before it starts
     * it; this finds the words for what it refused.
     */
    Optional<String> otherPackage() throws IOException {
        for (ProviderLock.Entry entry : lock.entries()) {
            String h1 = PackageHash.of(links.resolve(place(entry.address(), entry.version())));
            if (!h1.equals(entry.h1())) {
                return Optional.of("the package of the provider " + entry.address() + " " + entry.version()
                        + " has the hash " + h1 + ", and the stack's settings name " + entry.h1()
                        + "; if the image is right, correct `h1` and sign the stack again");
            }
        }
        return Optional.empty();
    }

    private Optional<Path> find(ProviderLock.Entry entry) {
        String host = entry.address().substring(0, entry.address().indexOf('/'));
        String rest = entry.address().substring(host.length());
        Stream<String> hosts = OWN_HOSTS.contains(host)
                ? Stream.concat(Stream.of(host), OWN_HOSTS.stream().filter(other -> !other.equals(host)))
                : Stream.of(host);
        return Stream.concat(
                        Stream.of(downloads.resolve(PackageHash.folderName(entry.h1()))),
                        hosts.map(name -> packages.resolve(place(name + rest, entry.version()))))
                .filter(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
                .findFirst();
    }

    private Path place(String address, String version) {
        return Path.of(address, version, ProviderCache.PLATFORM);
    }
}

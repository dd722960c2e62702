package dev.holdpoint.providercache;

import dev.holdpoint.ports.FolderRemoval;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Verified, unpacked packages on disk, each in a folder named by its {@code h1}. Evicts the least recently used. */
public final class PackageStore {
    /** A pod copies its packages right after its role has asked for them. */
    private static final Duration IN_USE = Duration.ofMinutes(2);

    private final Path packages;
    private final Path partial;
    private final long capacity;
    private final InstantSource clock;
    private final Map<String, List<String>> usedByStack = new ConcurrentHashMap<>();

    /** @param capacity in bytes, without downloads in progress */
    public PackageStore(Path folder, long capacity, InstantSource clock) throws IOException {
        this.packages = Files.createDirectories(folder.resolve("packages"));
        this.partial = folder.resolve("partial");
        this.capacity = capacity;
        this.clock = clock;
        FolderRemoval.delete(partial);
        Files.createDirectories(partial);
    }

    /** A new folder for a download in progress. The caller deletes it. */
    Path workFolder() throws IOException {
        return Files.createTempDirectory(partial, "");
    }

    /**
     * Marks a package as used.
     *
     * @param name see {@code PackageHash.folderName}
     */
    synchronized Optional<Path> use(String name) {
        Path folder = packages.resolve(name);
        return folder.toFile().setLastModified(clock.millis()) ? Optional.of(folder) : Optional.empty();
    }

    /** Moves an unpacked package from a work folder into the store. */
    synchronized void add(String name, Path unpacked) throws IOException {
        if (use(name).isEmpty()) {
            makeRoom(Folders.size(unpacked));
            Files.move(unpacked, packages.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            use(name);
        }
    }

    private void makeRoom(long needed) throws IOException {
        List<Path> oldestFirst;
        try (Stream<Path> all = Files.list(packages)) {
            oldestFirst = all.sorted(Comparator.comparingLong(it -> it.toFile().lastModified()))
                    .toList();
        }
        long free = capacity - Folders.size(packages);
        for (Path folder : oldestFirst) {
            if (free < needed && folder.toFile().lastModified() < clock.millis() - IN_USE.toMillis()) {
                free += Folders.size(folder);
                // Moved first, so that a crash leaves no incomplete package under its hash.
                Path evicted = workFolder();
                Files.move(folder, evicted.resolve("evicted"), StandardCopyOption.ATOMIC_MOVE);
                FolderRemoval.delete(evicted);
            }
        }
        if (free < needed) {
            throw new Unavailable("the provider cache (" + (capacity >> 20) + " MiB) is full of packages in use");
        }
    }

    void used(String stack, List<String> names) {
        usedByStack.put(stack, names);
    }

    /** The names of the packages that a stack used last. */
    List<String> usedBy(String stack) {
        return usedByStack.getOrDefault(stack, List.of());
    }
}

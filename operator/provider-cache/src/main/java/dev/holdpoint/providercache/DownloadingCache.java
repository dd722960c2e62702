package dev.holdpoint.providercache;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.FolderRemoval;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads each package once, in the background. Results are kept per download settings, so one stack's registry never
 * decides what another stack runs, and a stack without a credential gets nothing that needed one.
 */
public final class DownloadingCache implements ProviderCache, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DownloadingCache.class);
    private static final Duration VERSIONS_KEPT = Duration.ofMinutes(5);
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final PackageStore store;
    private final Limits limits;
    private final InstantSource clock;
    private final Function<ProgramLock.Program, ReleaseSite> sites;
    private final ExecutorService downloads = Executors.newFixedThreadPool(Limits.AT_ONCE);
    private final Map<Key, Future<Optional<Hashes>>> packages = new ConcurrentHashMap<>();
    private final Map<Key, Versions> versions = new ConcurrentHashMap<>();

    /** Bytes of one package. */
    public record Limits(long zip, long unpacked) {
        /** The AWS provider with debug symbols unpacks to 1.3 GB. */
        public static final Limits USUAL = new Limits(1L << 30, 2L << 30);

        private static final int AT_ONCE = 2;
    }

    private record Key(
            List<String> hosts,
            String registry,
            String mirror,
            String releaseMirror,
            String caBundle,
            String releaseKeys,
            List<String> credentials,
            String address,
            String version,
            boolean pinned) {
        Key(ProviderDownloads from, String address, String version, boolean pinned) {
            this(
                    from.hosts,
                    from.registry,
                    from.mirror,
                    from.releaseMirror,
                    from.caBundle,
                    from.releaseKeys,
                    from.credentials,
                    address,
                    version,
                    pinned);
        }
    }

    private record Versions(List<String> all, Instant until) {}

    public DownloadingCache(PackageStore store, Limits limits, InstantSource clock) {
        this(store, limits, clock, ReleaseSite::of);
    }

    public DownloadingCache(
            PackageStore store, Limits limits, InstantSource clock, Function<ProgramLock.Program, ReleaseSite> sites) {
        this.sites = sites;
        this.store = store;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public List<String> versions(ProviderDownloads from, String address) {
        return versions(from, List.of(), address);
    }

    /** @param logins those that {@code from.credentials} names */
    List<String> versions(ProviderDownloads from, List<ModuleLogin> logins, String address) {
        versions.values().removeIf(known -> known.until().isBefore(clock.instant()));
        Key key = new Key(from, address, "", false);
        Versions known = versions.get(key);
        if (known == null) {
            List<String> all = source(from, new Downloader(from, logins)).versions(address).stream()
                    .filter(VersionRange::isExact)
                    .toList();
            known = new Versions(all, clock.instant().plus(VERSIONS_KEPT));
            versions.put(key, known);
        }
        return known.all();
    }

    @Override
    public Optional<Hashes> fetch(ProviderDownloads from, String address, String version) {
        return fetch(from, List.of(), address, version, false);
    }

    @Override
    public Optional<Hashes> fetchPinned(ProviderDownloads from, String address, String version) {
        return fetch(from, List.of(), address, version, true);
    }

    /** @param logins those that {@code from.credentials} names; they are kept only while the download runs */
    Optional<Hashes> fetch(
            ProviderDownloads from, List<ModuleLogin> logins, String address, String version, boolean pinned) {
        Key key = new Key(from, address, version, pinned);
        Future<Optional<Hashes>> download =
                packages.computeIfAbsent(key, it -> downloads.submit(() -> download(from, logins, key)));
        try {
            Optional<Hashes> hashes = download.get(WAIT.toMillis(), TimeUnit.MILLISECONDS);
            if (hashes.flatMap(it -> store.use(PackageHash.folderName(it.h1()))).isPresent()) {
                return hashes;
            }
            packages.remove(key, download);
            // Either it is not published, or it was evicted.
            return hashes.isEmpty() ? hashes : fetch(from, logins, address, version, pinned);
        } catch (TimeoutException e) {
            throw new NotYet("downloading " + address + " " + version);
        } catch (ExecutionException e) {
            packages.remove(key, download);
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new Unavailable("cannot unpack the package: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted during the download", e);
        }
    }

    private Optional<Hashes> download(ProviderDownloads from, List<ModuleLogin> logins, Key key) throws IOException {
        Downloader downloader = new Downloader(from, logins);
        Optional<ReleaseSource> release = ProgramLock.Program.named(key.address())
                .map(program -> new ReleaseSource(from, sites.apply(program), program, key.version()));
        Optional<PackageSource.Location> location = release.isPresent()
                ? release.get().locate(downloader, key.pinned())
                : source(from, downloader).locate(key.address(), key.version(), key.pinned());
        if (location.isEmpty()) {
            return Optional.empty();
        }
        Path work = store.workFolder();
        try {
            Path zip = work.resolve("package.zip");
            String host = AllowedHosts.host(location.get().zip());
            try (OutputStream out = Files.newOutputStream(zip)) {
                if (downloader.copy(location.get().zip(), out, limits.zip()).isEmpty()) {
                    throw new Unavailable(host + " answered with HTTP 404 for the package");
                }
            }
            Hashes hashes = unpack(zip, work.resolve("files"), location.get().hashes(), release)
                    .orElseThrow(() -> new Unavailable(
                            "the package from " + host + " does not match its published checksum and was discarded"));
            store.add(PackageHash.folderName(hashes.h1()), work.resolve("files"));
            LOG.info(
                    "provider={} version={} downloaded from={} h1={} signature={}",
                    key.address(),
                    key.version(),
                    host,
                    hashes.h1(),
                    location.get().signature());
            return Optional.of(hashes);
        } finally {
            FolderRemoval.delete(work);
        }
    }

    /** Empty if it has none of the published hashes. An unverified zip is opened only if its {@code h1} must decide. */
    private Optional<Hashes> unpack(Path zip, Path folder, List<String> published, Optional<ReleaseSource> release)
            throws IOException {
        String zh = PackageHash.ofZip(zip);
        if (!published.contains(zh) && published.stream().noneMatch(hash -> hash.startsWith("h1:"))) {
            return Optional.empty();
        }
        if (release.isPresent()) {
            release.get().unpack(zip, folder, limits.unpacked());
        } else {
            Unzip.into(folder, zip, limits.unpacked());
        }
        String h1 = PackageHash.of(folder);
        return published.contains(zh) || published.contains(h1) ? Optional.of(new Hashes(h1, zh)) : Optional.empty();
    }

    private static PackageSource source(ProviderDownloads from, Downloader downloader) {
        Optional<String> named = Optional.ofNullable(from.registry);
        PackageSource registry = new RegistrySource(downloader, named);
        return from.mirror == null ? registry : new MirrorSource(downloader, from.mirror, named.map(url -> registry));
    }

    @Override
    public void used(String stack, List<String> h1s) {
        store.used(stack, h1s.stream().map(PackageHash::folderName).toList());
    }

    @Override
    public void close() {
        downloads.shutdownNow();
    }
}

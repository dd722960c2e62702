package dev.holdpoint.providercache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.core.scan.SensitiveLiterals;
import dev.holdpoint.git.ModuleRemote;
import dev.holdpoint.ports.FolderRemoval;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads modules in the background and keeps them in memory, as long as there is room. Results are kept per download
 * settings, so one stack's registry or credentials never decide what another stack gets.
 */
public final class ModuleCache implements ModuleDownloader, AutoCloseable {
    /** After this time a source is asked again whether its tag has moved or it has a newer release. */
    public static final Duration FRESH = Duration.ofMinutes(2);

    /** The same after a failure, and when another role has seen other content. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    /** The same after a host has throttled anonymous downloads, where more requests would keep the limit in force. */
    private static final Duration THROTTLED = Duration.ofMinutes(3);

    private static final Logger LOG = LoggerFactory.getLogger(ModuleCache.class);
    private static final int MAX_KEPT = 2_000;
    private static final int AT_ONCE = 2;

    private final Function<ModuleDownloads, List<ModuleLogin>> logins;
    private final SensitiveLiterals.JsonForm json;
    private final InstantSource clock;
    private final Duration wait;
    private final ExecutorService downloads = Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofPlatform().daemon().name("modules-", 0).factory());
    private final Cache<Key, Known> known =
            Caffeine.newBuilder().maximumSize(MAX_KEPT).softValues().build();
    private final Cache<Sha256, List<TreeEntry>> files =
            Caffeine.newBuilder().maximumSize(MAX_KEPT).softValues().build();
    private final Cache<Key, Attempt> attempts =
            Caffeine.newBuilder().maximumSize(MAX_KEPT).build();

    private record Key(
            List<String> hosts,
            String registry,
            String caBundle,
            List<String> credentials,
            ModuleRequest request,
            String version) {
        Key at(String other) {
            return new Key(hosts, registry, caBundle, credentials, request, other);
        }
    }

    private record Known(ModulePackage module, ModuleFetch.Result result, Instant at) {}

    /**
     * A download that is running or has failed.
     *
     * @param pause until the next attempt
     */
    private record Attempt(CompletableFuture<Known> download, Instant at, Duration pause) {}

    /**
     * @param logins the credentials that a stack may use, asked before each download
     * @param wait how long {@link #download} blocks
     */
    public ModuleCache(
            Function<ModuleDownloads, List<ModuleLogin>> logins,
            SensitiveLiterals.JsonForm json,
            InstantSource clock,
            Duration wait) {
        this.logins = logins;
        this.json = json;
        this.clock = clock;
        this.wait = wait;
    }

    @Override
    public ModulePackage download(StackSpec stack, ModuleRequest request, Optional<ModulePin> recorded) {
        ModuleDownloads from = stack.moduleDownloads;
        Key key = new Key(
                from.hosts,
                registry(stack),
                from.caBundle,
                from.credentials,
                request,
                recorded.map(ModulePin::version).orElse(""));
        Optional<Known> last = Optional.ofNullable(known.getIfPresent(key));
        boolean confirms = last.map(it -> it.module().pin()).equals(recorded) && last.isPresent();
        if (last.filter(it -> isWithin(it.at(), confirms || recorded.isEmpty() ? FRESH : RETRY))
                .isEmpty()) {
            CompletableFuture<Known> download = start(key, from, last);
            // Content that this process has verified stays valid while its source is slow or down.
            last = confirms ? last : Optional.of(await(download, request));
        }
        ModulePackage module = last.orElseThrow().module();
        files.put(module.pin().digest(), module.files());
        return module;
    }

    private static String registry(StackSpec stack) {
        return Objects.requireNonNullElse(
                stack.moduleDownloads.registry,
                stack.engine != null && stack.engine.name == EngineName.Terraform
                        ? "https://registry.terraform.io"
                        : "https://registry.opentofu.org");
    }

    private boolean isWithin(Instant start, Duration span) {
        return clock.instant().isBefore(start.plus(span));
    }

    private synchronized CompletableFuture<Known> start(Key key, ModuleDownloads from, Optional<Known> last) {
        Attempt attempt = attempts.getIfPresent(key);
        if (attempt == null || (attempt.download().isDone() && !isWithin(attempt.at(), attempt.pause()))) {
            attempt = new Attempt(new CompletableFuture<>(), clock.instant(), RETRY);
            attempts.put(key, attempt);
            CompletableFuture<Known> download = attempt.download();
            downloads.execute(() -> run(key, from, last, download));
        }
        return attempt.download();
    }

    private void run(Key key, ModuleDownloads from, Optional<Known> last, CompletableFuture<Known> download) {
        RuntimeException failure = new Unavailable("the download of a module ended abruptly");
        try {
            Known now = fetch(key, from, last);
            known.put(key, now);
            known.put(key.at(now.module().pin().version()), now);
            attempts.invalidate(key);
            download.complete(now);
        } catch (IOException | UncheckedIOException e) {
            failure = new Unavailable("cannot store a module's download: " + e.getMessage(), e);
        } catch (RuntimeException e) {
            failure = e;
        } finally {
            if (!download.isDone()) {
                Duration pause = failure.getCause() instanceof ModuleRemote.Throttled ? THROTTLED : RETRY;
                attempts.put(key, new Attempt(download, clock.instant(), pause));
                download.completeExceptionally(failure);
            }
        }
    }

    private Known fetch(Key key, ModuleDownloads from, Optional<Known> last) throws IOException {
        Path work = Files.createTempDirectory("holdpoint-module");
        try {
            ModuleFetch.Result result = new ModuleFetch(
                            new ModuleHosts(from, logins.apply(from)), json, work, last.map(Known::result))
                    .of(key.request(), key.registry(), key.version());
            ModulePackage module = ModulePackage.of(key.request(), result.kind(), result.version(), result.files());
            LOG.debug(
                    "module={} version={} sha256={}",
                    key.request().address().origin(),
                    result.version(),
                    module.pin().digest().hex());
            return new Known(module, result, clock.instant());
        } finally {
            FolderRemoval.delete(work);
        }
    }

    private Known await(CompletableFuture<Known> download, ModuleRequest request) {
        try {
            return download.get(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new NotYet("downloading the module " + request.address().origin());
        } catch (ExecutionException e) {
            throw (RuntimeException) e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted during the download", e);
        }
    }

    @Override
    public Optional<List<TreeEntry>> cached(Sha256 digest) {
        return Optional.ofNullable(files.getIfPresent(digest));
    }

    @Override
    public void close() {
        downloads.shutdownNow();
    }
}

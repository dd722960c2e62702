package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.providercache.ModuleCache;
import dev.holdpoint.review.scan.StaticScan;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Downloads modules for a command, with the tokens of the environment. One instance serves any number of stacks and threads. */
public final class LocalModuleDownloads {
    private static final String TOKEN = "TF_TOKEN_";

    private final ModuleDownloader cache;

    public LocalModuleDownloads(Map<String, String> environment) {
        List<ModuleLogin> logins = environment.entrySet().stream()
                .filter(it ->
                        it.getKey().startsWith(TOKEN) && it.getValue().strip().matches("[!-~]+"))
                .map(it -> new ModuleLogin(
                        "https://" + host(it.getKey().substring(TOKEN.length())),
                        ModuleLogin.USUAL_USER,
                        it.getValue().strip()))
                .toList();
        // A clock that stands still gives both sides of a comparison the same content.
        this.cache = new ModuleCache(
                settings -> logins, StaticScan.json(), InstantSource.fixed(Instant.EPOCH), Duration.ofHours(1));
    }

    /** The engines' spelling: two underscores for a hyphen, one for a dot. */
    private static String host(String name) {
        return name.replace("__", "-").replace('_', '.').toLowerCase(Locale.ROOT);
    }

    /**
     * For {@code StaticScan.whole}. It throws {@code Stalled} if a token is missing, and
     * {@code Unavailable} if a server is down.
     */
    public ModulePackage.Supply of(StackSpec stack) {
        return request -> Optional.of(cache.download(stack, request, Optional.empty()));
    }
}

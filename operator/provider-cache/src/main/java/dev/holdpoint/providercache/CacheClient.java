package dev.holdpoint.providercache;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.CacheServer.Request;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A role's side of the {@link CacheServer} in its pod. */
public final class CacheClient implements ProviderCache {
    /** Less than a run pod waits for its assignment. */
    private static final Duration ANSWER = Duration.ofSeconds(90);

    private final int port;
    private final Function<List<String>, List<ModuleLogin>> logins;

    /** @param logins reads the credentials that a stack names, for each call; the server has no Secret of its own */
    public CacheClient(int port, Function<List<String>, List<ModuleLogin>> logins) {
        this.logins = logins;
        this.port = port;
    }

    @Override
    public List<String> versions(ProviderDownloads from, String address) {
        return List.of(call(CacheServer.VERSIONS, request(from, address, null), String[].class));
    }

    @Override
    public Optional<Hashes> fetch(ProviderDownloads from, String address, String version) {
        return Optional.ofNullable(call(CacheServer.FETCH, request(from, address, version), Hashes.class));
    }

    @Override
    public Optional<Hashes> fetchPinned(ProviderDownloads from, String address, String version) {
        return Optional.ofNullable(call(CacheServer.FETCH_PINNED, request(from, address, version), Hashes.class));
    }

    private Request request(ProviderDownloads from, String address, String version) {
        return new Request(
                from,
                from.credentials == null ? List.of() : logins.apply(from.credentials),
                address,
                version,
                null,
                null);
    }

    @Override
    public void used(String stack, List<String> h1s) {
        call(CacheServer.USED, new Request(null, null, null, null, stack, h1s), Object.class);
    }

    private <T> T call(String path, Request request, Class<T> type) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
            connection.setInstanceFollowRedirects(false);
            connection.setReadTimeout((int) ANSWER.toMillis());
            connection.setDoOutput(true);
            CacheServer.JSON.writeValue(connection.getOutputStream(), request);
            int status = connection.getResponseCode();
            try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream()) {
                if (status == HttpURLConnection.HTTP_OK) {
                    return CacheServer.JSON.readValue(body, type);
                }
                String why = CacheServer.JSON.readValue(body, String.class);
                throw switch (status) {
                    case HttpURLConnection.HTTP_ACCEPTED -> new NotYet(why);
                    case HttpURLConnection.HTTP_FORBIDDEN -> new Stalled(why);
                    default -> new Unavailable(why);
                };
            }
        } catch (IOException e) {
            throw new Unavailable("the provider-cache container does not answer: " + e.getMessage(), e);
        }
    }
}

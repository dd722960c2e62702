package dev.holdpoint.forge.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.forge.http.ResponseCache.RawResponse;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ResponseCacheTest {
    private static final int SIZE = 3 << 20;

    private final ResponseCache cache = new ResponseCache();

    /** Returns whether the request was conditional. */
    private boolean get(String path) {
        AtomicBoolean conditional = new AtomicBoolean();
        HttpHeaders headers = HttpHeaders.of(Map.of("ETag", List.of(path)), (name, value) -> true);
        RawResponse response = cache.get(path, HttpRequest.newBuilder(URI.create("https://forge.example")), request -> {
            conditional.set(request.headers().allValues("If-None-Match").contains(path));
            return conditional.get()
                    ? new RawResponse(304, headers, new byte[0])
                    : new RawResponse(200, headers, new byte[SIZE]);
        });
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body().length).isEqualTo(SIZE);
        return conditional.get();
    }

    @Test
    void the_least_recently_used_response_makes_room() {
        assertThat(List.of(get("/a"), get("/b"), get("/a"), get("/c"), get("/a"), get("/b")))
                .containsExactly(false, false, true, false, true, false);
    }
}

package dev.holdpoint.forge.http;

import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Conditional GET requests. A stored response is only returned after the forge has confirmed it with a 304. */
final class ResponseCache {
    private static final int MAX_BYTES = 8 << 20;
    private static final int HEADER_BYTES = 4 << 10;

    /** By path, least recently used first. */
    private final Map<String, RawResponse> stored = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /** A response whose body is not parsed yet. */
    record RawResponse(int status, HttpHeaders headers, byte[] body) {
        private Optional<String> etag() {
            return headers.firstValue("ETag");
        }

        private int size() {
            return body.length + HEADER_BYTES;
        }

        /** The headers of a 304 replace the stored ones of the same name (RFC 9111, 4.3.4). */
        private RawResponse updatedBy(HttpHeaders newer) {
            Map<String, List<String>> merged = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            merged.putAll(headers.map());
            merged.remove("Date");
            merged.putAll(newer.map());
            return new RawResponse(status, HttpHeaders.of(merged, (name, value) -> true), body);
        }
    }

    RawResponse get(String path, HttpRequest.Builder request, Function<HttpRequest, RawResponse> fetch) {
        Optional<RawResponse> known = find(path);
        known.flatMap(RawResponse::etag).ifPresent(etag -> request.header("If-None-Match", etag));
        RawResponse response = fetch.apply(request.build());
        if (response.status() == 304 && known.isPresent()) {
            return known.get().updatedBy(response.headers());
        }
        if (response.status() == 200 && response.etag().isPresent() && response.size() <= MAX_BYTES / 2) {
            put(path, response);
        }
        return response;
    }

    synchronized void remove(String path) {
        RawResponse removed = stored.remove(path);
        bytes -= removed == null ? 0 : removed.size();
    }

    private synchronized Optional<RawResponse> find(String path) {
        return Optional.ofNullable(stored.get(path));
    }

    private synchronized void put(String path, RawResponse response) {
        remove(path);
        stored.put(path, response);
        bytes += response.size();
        for (Iterator<RawResponse> oldest = stored.values().iterator(); bytes > MAX_BYTES; oldest.remove()) {
            bytes -= oldest.next().size();
        }
    }
}

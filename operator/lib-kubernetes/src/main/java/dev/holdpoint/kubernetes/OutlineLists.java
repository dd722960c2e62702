package dev.holdpoint.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.async.ByteBufferFeeder;
import com.fasterxml.jackson.core.filter.FilteringGeneratorDelegate;
import com.fasterxml.jackson.core.filter.TokenFilter;
import dev.holdpoint.api.InfrastructureChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Prunes an informer's list of all changes while it arrives. The client keeps a whole response in memory and one change may
 * have a megabyte, so without this a list is safe only at ten changes to a page, and thousands take minutes.
 */
public final class OutlineLists implements Interceptor {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String ALL_CHANGES = "/" + HasMetadata.getApiVersion(InfrastructureChange.class) + "/"
            + HasMetadata.getPlural(InfrastructureChange.class);

    private final TokenFilter list;

    /** @param fields the dotted paths that are kept of each change; the last name may be a label such as {@code example.com/name} */
    public OutlineLists(List<String> fields) {
        TokenFilter item = Fields.of(fields);
        this.list = new TokenFilter() {
            @Override
            public TokenFilter includeProperty(String name) {
                return name.equals("items") ? item : INCLUDE_ALL;
            }
        };
    }

    /** Decrypting tens of megabytes takes a pod's JVM far longer than decompressing them. */
    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (isWhole(request)) {
            builder.setHeader("Accept-Encoding", "gzip");
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        try {
            return isWhole(request) ? new Pruning(consumer, list) : consumer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Only an informer lists all changes without pages. */
    private static boolean isWhole(HttpRequest request) {
        String query = Objects.requireNonNullElse(request.uri().getRawQuery(), "");
        return request.method().equals("GET")
                && request.uri().getPath().endsWith(ALL_CHANGES)
                && !query.contains("limit=")
                && !query.contains("watch=");
    }

    /** Keeps the named fields of an object, or of each object in an array. */
    private static final class Fields extends TokenFilter {
        private final Map<String, TokenFilter> kept = new HashMap<>();

        static Fields of(List<String> paths) {
            Fields root = new Fields();
            for (String path : paths) {
                List<String> names = List.of(path.split("[.](?![^.]*/)", -1));
                Fields parent = root;
                for (String name : names.subList(0, names.size() - 1)) {
                    parent = (Fields) parent.kept.computeIfAbsent(name, any -> new Fields());
                }
                parent.kept.put(names.getLast(), INCLUDE_ALL);
            }
            return root;
        }

        @Override
        public TokenFilter includeProperty(String name) {
            return kept.get(name);
        }

        @Override
        public boolean includeEmptyArray(boolean contentsFiltered) {
            return true;
        }

        @Override
        public boolean includeEmptyObject(boolean contentsFiltered) {
            return true;
        }
    }

    private static final class Pruning implements AsyncBody.Consumer<List<ByteBuffer>> {
        private final AsyncBody.Consumer<List<ByteBuffer>> next;
        private final JsonParser parser;
        private final JsonGenerator filter;
        private final ByteArrayOutputStream pruned = new ByteArrayOutputStream();
        /** Null until the first byte. The API server compresses only large responses. */
        private GzipChunks.Sink input;

        private boolean started;

        /** An error page of a proxy is passed on as it is. */
        private boolean isJson;

        Pruning(AsyncBody.Consumer<List<ByteBuffer>> next, TokenFilter list) throws IOException {
            this.next = next;
            this.parser = JSON.createNonBlockingByteBufferParser();
            this.filter = new FilteringGeneratorDelegate(
                    JSON.createGenerator(pruned), list, TokenFilter.Inclusion.INCLUDE_ALL_AND_PATH, true);
        }

        @Override
        public void consume(List<ByteBuffer> chunks, AsyncBody body) throws Exception {
            for (ByteBuffer chunk : chunks) {
                if (chunk.hasRemaining()) {
                    if (input == null) {
                        input = chunk.get(chunk.position()) == GzipChunks.FIRST_BYTE
                                ? new GzipChunks(this::take)::take
                                : this::take;
                    }
                    input.take(chunk);
                }
            }
            filter.flush();
            ByteBuffer out = ByteBuffer.wrap(pruned.toByteArray());
            pruned.reset();
            next.consume(List.of(out), body);
        }

        private void take(ByteBuffer chunk) throws IOException {
            if (!started) {
                started = true;
                isJson = chunk.get(chunk.position()) == '{';
            }
            if (!isJson) {
                while (chunk.hasRemaining()) {
                    pruned.write(chunk.get());
                }
                return;
            }
            ((ByteBufferFeeder) parser.getNonBlockingInputFeeder()).feedInput(chunk);
            for (JsonToken token = parser.nextToken(); token != JsonToken.NOT_AVAILABLE; token = parser.nextToken()) {
                filter.copyCurrentEvent(parser);
            }
        }
    }
}

package dev.holdpoint.providercache;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Unavailable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;

/** HTTPS GET within a stack's settings. Follows redirects itself, so that every host is checked before it is contacted. */
final class Downloader {
    /** The version list of the AWS provider has about 1 MiB. */
    private static final int MAX_DOCUMENT = 4 << 20;

    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final Duration WHOLE = Duration.ofMinutes(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final AllowedHosts hosts;
    private final SSLSocketFactory tls;

    private final Policy policy;

    /** The credentials and errors of one kind of download. */
    interface Policy {
        /**
         * The value of the {@code Authorization} header, asked for each URL of a chain of redirects.
         *
         * @param redirected false for the first of them
         */
        Optional<String> authorization(URI url, boolean redirected);

        RuntimeException unexpected(URI url, int status, boolean redirected);

        RuntimeException tooLarge(String problem);

        /** The login with the longest prefix that covers a URL. */
        static Optional<ModuleLogin> narrowest(List<ModuleLogin> logins, URI url) {
            return logins.stream()
                    .filter(login -> login.covers(url.toString()))
                    .max(Comparator.comparingInt(login -> login.prefix().length()));
        }
    }

    /**
     * @param url that answered
     * @param source the header {@code X-Terraform-Get}
     */
    record Answer(URI url, Optional<String> source) {}

    Downloader(ProviderDownloads settings, List<ModuleLogin> logins) {
        this(
                new AllowedHosts(settings),
                Authorities.with(settings.caBundle, "providerDownloads"),
                new ProviderPolicy(logins));
    }

    Downloader(AllowedHosts hosts, SSLSocketFactory tls, Policy policy) {
        this.hosts = hosts;
        this.tls = tls;
        this.policy = policy;
    }

    /** @param url where it came from after redirects; relative links in it start there */
    record Document(URI url, byte[] content) {
        JsonNode json() {
            try {
                JsonNode json = JSON.readTree(content);
                if (!json.isObject()) {
                    throw invalid("is not a JSON object");
                }
                return json;
            } catch (IOException e) {
                throw new Unavailable(invalid("is not JSON").getMessage(), e);
            }
        }

        /** Resolves a link that the document must have. */
        URI link(JsonNode parent, String field) {
            if (!parent.path(field).isTextual()) {
                throw invalid("has no `" + field + "`");
            }
            return resolve(url, parent.get(field).asText());
        }

        Unavailable invalid(String problem) {
            return new Unavailable("the answer of " + AllowedHosts.host(url) + " " + problem);
        }
    }

    /** Empty for 404. */
    Optional<Document> document(URI url) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        return copy(url, content, MAX_DOCUMENT).map(from -> new Document(from, content.toByteArray()));
    }

    /** @return the URL that answered; empty for 404 */
    Optional<URI> copy(URI start, OutputStream to, long maxBytes) {
        return get(start, to, maxBytes).map(Answer::url);
    }

    /** Empty for 404. */
    Optional<Answer> get(URI start, OutputStream to, long maxBytes) {
        URI url = start;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            hosts.check(url);
            HttpsURLConnection connection = open(url, redirects > 0);
            try {
                int status = connection.getResponseCode();
                String location = connection.getHeaderField("Location");
                Optional<String> source = Optional.ofNullable(connection.getHeaderField("X-Terraform-Get"));
                if (status == HttpURLConnection.HTTP_OK
                        || (status == HttpURLConnection.HTTP_NO_CONTENT && source.isPresent())) {
                    read(connection, url, to, maxBytes);
                    return Optional.of(new Answer(url, source));
                } else if (status == HttpURLConnection.HTTP_NOT_FOUND) {
                    return Optional.empty();
                } else if (!REDIRECTS.contains(status) || location == null) {
                    throw policy.unexpected(url, status, redirects > 0);
                }
                url = resolve(url, location);
            } catch (IOException e) {
                throw failed(url, e);
            } finally {
                connection.disconnect();
            }
        }
        throw new Unavailable(AllowedHosts.host(start) + " redirects more than " + MAX_REDIRECTS + " times");
    }

    private HttpsURLConnection open(URI url, boolean redirected) {
        try {
            HttpsURLConnection connection = (HttpsURLConnection) url.toURL().openConnection();
            connection.setSSLSocketFactory(tls);
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout((int) CONNECT.toMillis());
            connection.setReadTimeout((int) SILENCE.toMillis());
            connection.setRequestProperty("Accept", "*/*");
            connection.setRequestProperty("User-Agent", "holdpoint");
            policy.authorization(url, redirected)
                    .ifPresent(value -> connection.setRequestProperty("Authorization", value));
            return connection;
        } catch (IOException e) {
            throw failed(url, e);
        }
    }

    private void read(HttpsURLConnection connection, URI url, OutputStream to, long maxBytes) throws IOException {
        long announced = connection.getContentLengthLong();
        if (announced > maxBytes) {
            throw tooLarge(url, maxBytes);
        }
        long end = System.nanoTime() + WHOLE.toNanos();
        long total = 0;
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = connection.getInputStream()) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                total += n;
                if (total > maxBytes) {
                    throw tooLarge(url, maxBytes);
                }
                if (System.nanoTime() > end) {
                    throw new IOException("it takes longer than " + WHOLE.toMinutes() + " minutes");
                }
                to.write(buffer, 0, n);
            }
        }
        if (total < announced) {
            throw new IOException("the connection ended after " + total + " of " + announced + " bytes");
        }
    }

    private RuntimeException tooLarge(URI url, long maxBytes) {
        return policy.tooLarge(AllowedHosts.host(url) + " sends more than the limit of " + (maxBytes >> 20) + " MiB");
    }

    Unavailable failed(URI url, IOException cause) {
        String why = cause instanceof SSLHandshakeException || cause.getCause() instanceof SSLHandshakeException
                ? "the TLS handshake failed; if its certificate is private, set `" + hosts.field()
                        + ".caBundle` or the chart's `extraCAs`"
                : cause.getClass().getSimpleName() + ": " + cause.getMessage();
        return new Unavailable("cannot download from " + AllowedHosts.host(url) + ": " + why, cause);
    }

    static URI resolve(URI base, String link) {
        try {
            return base.resolve(link);
        } catch (IllegalArgumentException e) {
            throw new Unavailable(AllowedHosts.host(base) + " answered with a link that is not a URL", e);
        }
    }

    /** A base URL to which names can be appended. */
    static URI folder(String url) {
        return URI.create(url.endsWith("/") ? url : url + "/");
    }
}

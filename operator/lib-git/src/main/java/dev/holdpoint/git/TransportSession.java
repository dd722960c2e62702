package dev.holdpoint.git;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.Serial;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.security.SecureRandom;
import java.util.Optional;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.HttpConnectionFactory;
import org.eclipse.jgit.transport.http.JDKHttpConnection;

/**
 * One fetch or push, aborted at a size or time limit however slowly the remote sends. Over HTTPS it trusts the
 * certificates from the settings, and records the last status code, which JGit reports only in message text.
 */
final class TransportSession implements HttpConnectionFactory {
    private final Optional<SSLSocketFactory> trust;
    private final long mostBytes;
    private final long end;
    private long bytes;
    private int lastStatus;
    private final CapabilityCache capabilities;
    private boolean usedCache;
    private boolean answered;

    TransportSession(
            Optional<SSLSocketFactory> trust, GitRemote.Limits limits, long mostBytes, CapabilityCache capabilities) {
        this.capabilities = capabilities;
        this.trust = trust;
        this.mostBytes = mostBytes;
        this.end = System.nanoTime() + limits.whole().toNanos();
    }

    /** The remote sent more than a repository of infrastructure code has. */
    static final class TooMuch extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        TooMuch(long most) {
            super("more than " + most + " bytes");
        }
    }

    /** The remote ended a command before its first word, and gave a reason or none. */
    static final class Refused extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why.isEmpty() ? "no reason given" : why);
        }
    }

    /** What comes in here counts, too. */
    InputStream bounded(InputStream in) {
        return new Bounded(in);
    }

    /** Status of the last response; 0 when there was none. */
    int lastStatus() {
        return lastStatus;
    }

    @Override
    public HttpConnection create(URL url) throws IOException {
        return create(url, Proxy.NO_PROXY);
    }

    @Override
    public HttpConnection create(URL url, Proxy proxy) throws IOException {
        Optional<byte[]> cached = capabilities.get().filter(any -> CapabilityCache.QUERY.equals(url.getQuery()));
        usedCache |= cached.isPresent();
        return cached.isPresent() ? new Cached(url, proxy, cached.get()) : new Line(url, proxy);
    }

    /** Whether the session began with cached capabilities, and the remote has accepted none of its requests. */
    boolean hasOnlyCachedAnswer() {
        return usedCache && !answered;
    }

    /**
     * JGit makes a TLS context for each request of those whom it shall trust, so that each shakes hands anew; one for all
     * lets connections be kept and sessions be taken up again.
     */
    private URL trusting(URL url) throws IOException {
        if (trust.isEmpty()) {
            return url;
        }
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL same) throws IOException {
                return openConnection(same, Proxy.NO_PROXY);
            }

            @Override
            protected URLConnection openConnection(URL same, Proxy proxy) throws IOException {
                URLConnection connection = url.openConnection(proxy);
                if (connection instanceof HttpsURLConnection secured) {
                    secured.setSSLSocketFactory(trust.get());
                }
                return connection;
            }
        };
        return URL.of(URI.create(url.toString()), handler);
    }

    private final class Line extends JDKHttpConnection {
        private Line(URL url, Proxy proxy) throws IOException {
            super(trusting(url), proxy);
        }

        @Override
        public int getResponseCode() throws IOException {
            lastStatus = super.getResponseCode();
            answered |= lastStatus == HTTP_OK;
            return lastStatus;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            InputStream body = new Bounded(super.getInputStream());
            return CapabilityCache.QUERY.equals(getURL().getQuery())
                    ? capabilities.record(body, "gzip".equals(getHeaderField("Content-Encoding")))
                    : body;
        }

        @Override
        public void configure(KeyManager[] keys, TrustManager[] others, SecureRandom random) {
            throw new IllegalStateException("nobody but the settings says whom to trust");
        }

        @Override
        public void setHostnameVerifier(HostnameVerifier other) {
            throw new IllegalStateException("nobody but the settings says whom to trust");
        }
    }

    /** Sends nothing. */
    private final class Cached extends JDKHttpConnection {
        private final byte[] body;

        private Cached(URL url, Proxy proxy, byte[] body) throws IOException {
            super(trusting(url), proxy);
            this.body = body;
        }

        @Override
        public int getResponseCode() {
            return HTTP_OK;
        }

        @Override
        public String getContentType() {
            return CapabilityCache.TYPE;
        }

        @Override
        public String getHeaderField(String name) {
            return null;
        }

        @Override
        public InputStream getInputStream() {
            return new ByteArrayInputStream(body);
        }
    }

    private final class Bounded extends FilterInputStream {
        private Bounded(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int read = super.read();
            count(read < 0 ? 0 : 1);
            return read;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            int read = super.read(into, from, length);
            count(Math.max(read, 0));
            return read;
        }

        private void count(int read) throws IOException {
            bytes += read;
            if (bytes > mostBytes) {
                throw new TooMuch(mostBytes);
            }
            if (System.nanoTime() - end > 0) {
                throw new InterruptedIOException("took too long");
            }
        }
    }
}

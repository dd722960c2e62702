package dev.holdpoint.providercache;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.ports.Stalled;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The hosts that a stack's {@code providerDownloads} or {@code moduleDownloads} names. */
final class AllowedHosts {
    private static final int HTTPS = 443;

    private final List<String> allowed;

    private final String field;
    private final BiFunction<String, String, RuntimeException> refusal;

    AllowedHosts(ProviderDownloads settings) {
        this(
                "providerDownloads",
                (problem, remedy) -> new Stalled(problem + "; " + remedy),
                settings.hosts,
                settings.registry,
                settings.mirror,
                settings.releaseMirror);
    }

    /**
     * @param field of the stack, for messages
     * @param refusal makes the exception from a problem and its remedy, each in lower case and without a full stop
     * @param urls whose hosts are allowed too; each may be null
     */
    AllowedHosts(
            String field, BiFunction<String, String, RuntimeException> refusal, List<String> hosts, String... urls) {
        this.refusal = refusal;
        this.field = field;
        this.allowed = Stream.concat(
                        Objects.requireNonNullElse(hosts, List.<String>of()).stream()
                                .map(host -> host.toLowerCase(Locale.ROOT).replaceFirst(":443$", "")),
                        Stream.of(urls).filter(Objects::nonNull).map(url -> host(URI.create(url))))
                .toList();
    }

    String field() {
        return field;
    }

    /** Throws the refusal unless the URL is HTTPS on an allowed host. */
    void check(URI url) {
        if (!"https".equals(url.getScheme()) || url.getHost() == null || url.getRawUserInfo() != null) {
            throw refusal.apply(
                    "the download leads to an address that is not https://HOST/PATH",
                    "correct the registry or" + " mirror, or name another in `" + field + "` and sign the stack again");
        }
        if (!allows(url)) {
            throw refusal.apply(
                    "the download needs the host " + host(url) + ", which the stack does not allow",
                    "add it to" + " `" + field + ".hosts` and sign the stack again");
        }
    }

    boolean allows(URI url) {
        String host = host(url);
        return allowed.stream()
                .anyMatch(one -> one.startsWith("*.") ? host.endsWith(one.substring(1)) : host.equals(one));
    }

    /** The host as {@code hosts} writes it: with its port unless that is 443. */
    static String host(URI url) {
        boolean usual = url.getPort() == -1 || url.getPort() == HTTPS;
        return Objects.requireNonNullElse(url.getHost(), "").toLowerCase(Locale.ROOT)
                + (usual ? "" : ":" + url.getPort());
    }
}

package dev.holdpoint.app.process;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Sends HTTP and HTTPS through one proxy. Exceptions match as {@code NO_PROXY} does in Go, so the engine and Holdpoint agree. */
final class OutboundProxySelector extends ProxySelector {
    /** The EKS Pod Identity agent on an IPv6 cluster. Its IPv4 address is link-local. */
    private static final String POD_IDENTITY = "fd00:ec2::23";

    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])([.](?!$)|$)){4}");
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private final Proxy proxy;
    private final List<String> direct;

    OutboundProxySelector(URI proxy, List<String> direct) {
        this.proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort()));
        this.direct =
                direct.stream().map(entry -> entry.toLowerCase(Locale.ROOT)).toList();
    }

    @Override
    public List<Proxy> select(URI url) {
        // Plain sockets ask too, with the scheme "socket".
        boolean web = "https".equalsIgnoreCase(url.getScheme()) || "http".equalsIgnoreCase(url.getScheme());
        return List.of(web && !isDirect(url) ? proxy : Proxy.NO_PROXY);
    }

    /** A failure reaches the caller. There is no other proxy, and no fallback to a direct connection. */
    @Override
    public void connectFailed(URI url, SocketAddress address, IOException failure) {}

    private boolean isDirect(URI url) {
        String host = String.valueOf(url.getHost()).toLowerCase(Locale.ROOT);
        int usual = "https".equalsIgnoreCase(url.getScheme()) ? HTTPS : HTTP;
        String withPort = host + ":" + (url.getPort() < 0 ? usual : url.getPort());
        return address(host)
                .map(ip -> ip.isLoopbackAddress()
                        || contains(POD_IDENTITY, ip)
                        || direct.stream().anyMatch(entry -> entry.equals(withPort) || contains(entry, ip)))
                .orElseGet(() -> direct.stream().anyMatch(entry -> names(entry, host) || names(entry, withPort)));
    }

    /** {@code example.com} matches itself and its subdomains, and {@code .example.com} only the subdomains. */
    private static boolean names(String entry, String host) {
        return host.equals(entry) || host.endsWith(entry.startsWith(".") ? entry : "." + entry);
    }

    private static boolean contains(String entry, InetAddress ip) {
        String[] parts = entry.split("/", 2);
        int bits = ip.getAddress().length * Byte.SIZE;
        int hostBits = parts.length == 1 ? 0 : Math.max(0, bits - Integer.parseInt(parts[1]));
        return address(parts[0])
                .filter(network -> network.getClass() == ip.getClass())
                .filter(network -> prefix(network, hostBits).equals(prefix(ip, hostBits)))
                .isPresent();
    }

    private static BigInteger prefix(InetAddress ip, int hostBits) {
        return new BigInteger(1, ip.getAddress()).shiftRight(hostBits);
    }

    private static Optional<InetAddress> address(String text) {
        if (!IPV4.matcher(text).matches() && !text.contains(":")) {
            return Optional.empty();
        }
        try {
            // The JDK never looks up a name in brackets.
            return Optional.of(
                    InetAddress.getByName(text.contains(":") && !text.startsWith("[") ? "[" + text + "]" : text));
        } catch (UnknownHostException hostAndPort) {
            return Optional.empty();
        }
    }
}

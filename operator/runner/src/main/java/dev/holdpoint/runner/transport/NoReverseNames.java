package dev.holdpoint.runner.transport;

import dev.holdpoint.runner.check.NameServers;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Disables reverse DNS lookups. The JDK's HTTPS server does one for every connection before the handshake, and in a
 * cluster without DNS each hangs until the resolver times out (measured: 20 s and more). No code needs a peer's name,
 * because callers authenticate with a token. The result of each forward lookup is noted for {@link DnsHint}.
 */
public final class NoReverseNames extends InetAddressResolverProvider {
    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Forward(configuration.builtinResolver(), NameServers.OF_POD);
    }

    @Override
    public String name() {
        return "Holdpoint without reverse lookups";
    }

    record Forward(InetAddressResolver builtin, NameServers servers) implements InetAddressResolver {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            try {
                Stream<InetAddress> found = builtin.lookupByName(host, policy);
                DnsHint.resolved();
                return found;
            } catch (UnknownHostException e) {
                DnsHint.failed(host, e, servers);
                throw e;
            }
        }

        /** The caller then uses the address in digits. */
        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            throw new UnknownHostException("addresses are not turned into names here");
        }
    }
}

package dev.holdpoint.runner.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.check.NameServers;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The last lookup belongs to the whole process. */
@Isolated
class DnsHintTest implements InetAddressResolver {
    @Test
    void a_failure_names_the_resolver_until_a_lookup_succeeds(@TempDir Path folder) throws IOException {
        InetAddressResolver resolver = new NoReverseNames.Forward(
                this, new NameServers(Files.writeString(folder.resolve("resolv.conf"), "nameserver 192.0.2.10\n")));

        assertThatThrownBy(() -> resolver.lookupByName("git.example", null)).isInstanceOf(UnknownHostException.class);
        assertThat(delivered())
                .contains(
                        "Git is away (DNS: the resolver 192.0.2.10 does not answer for git.example; allow UDP and TCP port 53");

        assertThat(resolver.lookupByName("known.example", null)).hasSize(1);
        assertThat(delivered()).doesNotContain("DNS");
    }

    private static String delivered() {
        MemoryRunApi operator = new MemoryRunApi(pod -> Optional.empty());
        new DnsHint(operator.line(new RunApi.RunPod(RunKind.APPLY, "ns", "pod", "uid", "job", "change", 1)))
                .deliver(new RunApi.Delivery.Failed("Git is away"));
        return operator.kept().toString();
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        if (host.equals("known.example")) {
            return Stream.of(InetAddress.getLoopbackAddress());
        }
        throw new UnknownHostException(host + ": Temporary failure in name resolution");
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
        throw new UnknownHostException();
    }
}

package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.run.OutboundSettings;
import dev.holdpoint.ports.run.RunPaths;
import java.net.Proxy;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the choice is tested; nothing connects. */
class OutboundProxySelectorTest {
    private static final OutboundSettings SETTINGS = new OutboundSettings(
            "http://proxy.example:3128",
            List.of("Corp.example", ".sub.example", "port.example:8443", "192.0.2.0/25", "2001:db8:1::/48"),
            List.of("AAAA"));

    @ParameterizedTest
    @CsvSource({
        "https://git.example/shop.git, HTTP",
        "https://corp.example, DIRECT",
        "https://GIT.corp.example, DIRECT",
        "https://notcorp.example, HTTP",
        "https://sub.example, HTTP",
        "https://a.sub.example, DIRECT",
        "https://port.example:8443, DIRECT",
        "https://port.example, HTTP",
        "https://192.0.2.127, DIRECT",
        "https://192.0.2.128, HTTP",
        "https://[2001:db8:1::5], DIRECT",
        "https://[2001:db8:2::5], HTTP",
        "http://localhost:8444, DIRECT",
        "http://[::1]:8444, DIRECT",
        "https://gitea.gitea.svc, DIRECT",
        "https://198.51.100.1:443/api, DIRECT",
        "https://198.51.100.1/api, DIRECT",
        "https://198.51.100.1:8418/shop.git, HTTP",
        "https://[2001:db8:9::7]:8444/packages, DIRECT",
        "socket://git.example:22, DIRECT",
    })
    void the_cluster_and_the_exceptions_are_reached_directly(URI url, Proxy.Type expected) {
        List<String> direct = SETTINGS.direct(
                Map.of("KUBERNETES_SERVICE_HOST", "198.51.100.1", RunPaths.DESK, "https://[2001:db8:9::7]:8443"));

        assertThat(new OutboundProxySelector(URI.create(SETTINGS.proxy()), direct).select(url))
                .extracting(Proxy::type)
                .containsExactly(expected);
    }

    /** The admission policies pin only the digest. */
    @Test
    void certificates_that_the_digest_does_not_name_are_refused() {
        Map<String, String> environment = new HashMap<>(SETTINGS.environment());
        assertThat(OutboundSettings.of(environment)).isEqualTo(SETTINGS);

        environment.put(OutboundSettings.AUTHORITIES, "AAAA,BBBB");
        assertThatThrownBy(() -> OutboundDefaults.install(environment)).hasMessageContaining("does not match");
        environment.remove(OutboundSettings.AUTHORITIES_DIGEST);
        assertThatThrownBy(() -> OutboundDefaults.install(environment)).hasMessageContaining("does not match");
    }
}

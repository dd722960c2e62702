package dev.holdpoint.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.aws.FakeKms;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.encryption.kms.AwsKms;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With the SDK's own client, against a fake AWS. */
class AwsKmsTest {
    private static final String HERE = "127.0.0.1";
    private static final byte[] KEY = "an OpenSSH key".getBytes(StandardCharsets.UTF_8);

    private Path folder;
    private Daemons daemons;
    private String endpoint;

    @BeforeEach
    void start() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Optional<Moto> moto = Moto.find(cache, new Progress(System.err, cache));
        assumeTrue(moto.isPresent(), Moto.missing());
        folder = cache.folder("moto", "test-" + ProcessHandle.current().pid());
        daemons = new Daemons(folder);
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        moto.get().start(daemons, HERE, port);
        endpoint = "http://" + HERE + ":" + port;
        System.setProperty("aws.region", "eu-central-1");
        System.setProperty("aws.accessKeyId", "none");
        System.setProperty("aws.secretAccessKey", "none");
    }

    @AfterEach
    void stop() {
        if (daemons != null) {
            daemons.stop("moto", Duration.ZERO);
            FileTree.delete(folder);
        }
    }

    @Test
    void what_the_service_closed_it_opens() {
        AwsKms kms = new AwsKms(Optional.of(URI.create(endpoint)));
        byte[] closed;
        try (FakeKms key = new FakeKms(endpoint)) {
            closed = key.encrypt(KEY);
        }
        assertThat(new String(closed, StandardCharsets.ISO_8859_1)).doesNotContain("OpenSSH");
        assertThat(kms.open(closed, "the key")).isEqualTo(KEY);
        assertThatThrownBy(() -> kms.open(KEY, "the key"))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("the key", "docs/security/keys.md");
    }
}

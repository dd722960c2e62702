package dev.holdpoint.e2e.registry;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.e2e.cluster.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A registry of one test, on loopback. */
final class LoopbackRegistry implements AutoCloseable {
    final RegistrySite site;
    final RegistryServer server;
    private final Path folder;
    private final Authority authority;

    LoopbackRegistry(Path folder, Authority authority) throws IOException {
        this.folder = folder;
        this.authority = authority;
        this.site = new RegistrySite(Files.createDirectories(folder.resolve("site")));
        this.server = new RegistryServer(
                site,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                authority.server("registry", List.of("127.0.0.1")));
    }

    /** Publishes a package whose program is this text. */
    void publish(String source, String version, String program) throws IOException {
        Path unpacked = Files.createTempDirectory(folder, "package");
        Files.writeString(unpacked.resolve("terraform-provider-" + source.split("/", 2)[1]), program);
        site.publish(source, version, unpacked);
    }

    /** Host and port. */
    String host() {
        return server.url().substring("https://".length());
    }

    ProviderDownloads asRegistry() throws IOException {
        ProviderDownloads settings = new ProviderDownloads();
        settings.registry = server.url();
        settings.caBundle = Files.readString(authority.certificateFile());
        settings.hosts = new ArrayList<>();
        return settings;
    }

    @Override
    public void close() {
        server.close();
    }
}

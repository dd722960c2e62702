package dev.holdpoint.e2e.registry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.registry.RegistryServer;
import dev.holdpoint.devtools.registry.RegistrySite;
import dev.holdpoint.devtools.registry.SiteKey;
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

    /** How a published version is signed. */
    enum Signing {
        SIGNED,
        NO_KEYS,
        SECOND_KEY,
        UNKNOWN_KEY,
        OTHER_FILE,
        NO_SIGNATURE
    }

    void resign(String source, String version, Signing how) throws IOException {
        Path file = site.download(source, version);
        ObjectNode answer = (ObjectNode) new ObjectMapper().readTree(file.toFile());
        Path signature = site.folder()
                .resolve(answer.get("shasums_signature_url").asText().substring(1));
        ArrayNode keys = answer.withArray("/signing_keys/gpg_public_keys");
        SiteKey other = new SiteKey("Another publisher");
        switch (how) {
            case SIGNED -> {}
            // As OpenTofu's registry writes it.
            case NO_KEYS -> answer.putObject("signing_keys").putNull("gpg_public_keys");
            case SECOND_KEY ->
                keys.insertObject(0).put("ascii_armor", other.armored().replace("\n", "\r\n"));
            case UNKNOWN_KEY -> keys.removeAll().addObject().put("ascii_armor", other.armored());
            case OTHER_FILE -> Files.write(signature, SiteKey.PUBLISHER.sign(new byte[1]));
            case NO_SIGNATURE -> Files.delete(signature);
        }
        Files.writeString(file, answer.toString());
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

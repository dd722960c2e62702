package dev.holdpoint.providercache;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.providercache.Downloader.Document;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The provider network mirror protocol, whose files {@code tofu providers mirror} writes. */
final class MirrorSource implements PackageSource {
    private final Downloader downloader;
    private final URI base;
    private final Optional<PackageSource> publisher;

    /** @param publisher whose checksums count in place of the mirror's own */
    MirrorSource(Downloader downloader, String url, Optional<PackageSource> publisher) {
        this.downloader = downloader;
        this.base = Downloader.folder(url);
        this.publisher = publisher;
    }

    @Override
    public List<String> versions(String address) {
        return document(address, "index").stream()
                .flatMap(index -> index.json().path("versions").propertyStream())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public Optional<Location> locate(String address, String version, boolean pinned) {
        return document(address, version).flatMap(answer -> {
            JsonNode archive = answer.json().path("archives").path(ProviderCache.PLATFORM);
            if (archive.isMissingNode()) {
                return Optional.empty();
            }
            URI zip = answer.link(archive, "url");
            return publisher.isPresent()
                    ? publisher
                            .get()
                            .locate(address, version, pinned)
                            .map(it -> new Location(zip, it.hashes(), it.signature()))
                    : Optional.of(new Location(zip, hashes(archive), "unchecked (a mirror without a registry)"));
        });
    }

    private static List<String> hashes(JsonNode archive) {
        List<String> hashes =
                archive.path("hashes").valueStream().map(JsonNode::asText).toList();
        if (hashes.isEmpty()) {
            throw new Stalled("the mirror lists no hashes for the package; set `providerDownloads.registry` to check it"
                    + " against the publisher's checksums, and sign the stack again");
        }
        return hashes;
    }

    private Optional<Document> document(String address, String name) {
        return downloader.document(URI.create(base + address + "/" + name + ".json"));
    }
}

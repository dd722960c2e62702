package dev.holdpoint.providercache;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.Downloader.Document;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The provider registry protocol: service discovery, version list, and a package's location and signed checksums. */
final class RegistrySource implements PackageSource {
    private static final String OPENTOFU = "registry.opentofu.org";
    private static final Set<String> DEFAULT_HOSTS = Set.of(OPENTOFU, "registry.terraform.io");

    private final Downloader downloader;
    private final Optional<String> replacement;

    /** @param replacement URL of the registry to ask in place of the engines' default ones */
    RegistrySource(Downloader downloader, Optional<String> replacement) {
        this.downloader = downloader;
        this.replacement = replacement;
    }

    @Override
    public List<String> versions(String address) {
        List<String> versions = new ArrayList<>();
        downloader.document(provider(address).resolve("versions")).ifPresent(list -> {
            for (JsonNode version : list.json().path("versions")) {
                if (hasOurPlatform(version.path("platforms"))) {
                    versions.add(version.path("version").asText());
                }
            }
        });
        return versions;
    }

    /** The protocol makes the list optional. */
    private static boolean hasOurPlatform(JsonNode platforms) {
        return platforms.isEmpty()
                || platforms
                        .valueStream()
                        .map(it ->
                                it.path("os").asText() + "_" + it.path("arch").asText())
                        .anyMatch(ProviderCache.PLATFORM::equals);
    }

    @Override
    public Optional<Location> locate(String address, String version, boolean pinned) {
        return downloader
                .document(provider(address).resolve(version + "/download/" + ProviderCache.PLATFORM.replace('_', '/')))
                .map(answer -> location(address, answer, pinned));
    }

    private Location location(String address, Document answer, boolean pinned) {
        JsonNode json = answer.json();
        String shasum = json.path("shasum").asText().toLowerCase(Locale.ROOT);
        if (!shasum.matches("[0-9a-f]{64}")) {
            throw answer.invalid("has no `shasum`");
        }
        Document published = downloader
                .document(answer.link(json, "shasums_url"))
                .orElseThrow(() -> answer.invalid("names a SHA256SUMS file that does not exist"));
        List<String> line = List.of(shasum, json.path("filename").asText());
        if (new String(published.content(), StandardCharsets.UTF_8)
                .lines()
                .noneMatch(it -> List.of(it.strip().split("\\s+\\*?", 2)).equals(line))) {
            throw answer.invalid("gives a checksum that is not in the publisher's SHA256SUMS");
        }
        return new Location(
                answer.link(json, "download_url"),
                List.of("zh:" + shasum),
                pinned ? PINNED : signer(address, answer, published));
    }

    private String signer(String address, Document answer, Document checksums) {
        JsonNode json = answer.json();
        List<String> listed = signingKeys(json);
        // OpenTofu's registry lacks the keys of many publishers, and OpenTofu accepts that of no other registry.
        if (listed.isEmpty() && address.startsWith(OPENTOFU + "/")) {
            return "unchecked (the registry lists no key)";
        }
        SigningKeys keys = SigningKeys.in(String.join("\n", listed));
        if (keys.isEmpty()) {
            throw unsigned(AllowedHosts.host(answer.url()) + " lists no readable signing key for it");
        }
        Document signature = Optional.of("shasums_signature_url")
                .filter(field -> !json.path(field).asText("").isEmpty())
                .flatMap(field -> downloader.document(answer.link(json, field)))
                .orElseThrow(() -> unsigned("its SHA256SUMS has no signature"));
        try {
            return keys.verify(checksums.content(), signature.content());
        } catch (SigningKeys.BadSignature e) {
            throw unsigned("the signature of its SHA256SUMS " + e.getMessage());
        }
    }

    /** The ASCII-armored keys in the answer that locates a package. */
    static List<String> signingKeys(JsonNode answer) {
        return answer.at("/signing_keys/gpg_public_keys")
                .valueStream()
                .map(key -> key.path("ascii_armor").asText())
                .toList();
    }

    private static Stalled unsigned(String problem) {
        return new Stalled(
                problem + "; use another version or ask the publisher. To trust this package anyway, give it an"
                        + " exact `version` and its `h1` in `providers`, and sign the stack again");
    }

    private URI provider(String address) {
        String[] parts = address.split("/", 2);
        URI origin = Downloader.folder(
                replacement.filter(it -> DEFAULT_HOSTS.contains(parts[0])).orElse("https://" + parts[0]));
        Document services = downloader
                .document(origin.resolve(".well-known/terraform.json"))
                .orElseThrow(() -> new Unavailable(AllowedHosts.host(origin)
                        + " is not a provider registry: it has no .well-known/terraform.json"));
        return Downloader.folder(services.link(services.json(), "providers.v1").toString())
                .resolve(parts[1] + "/");
    }
}

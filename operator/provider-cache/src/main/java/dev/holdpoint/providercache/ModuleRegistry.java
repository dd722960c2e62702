package dev.holdpoint.providercache;

import dev.holdpoint.core.scan.ModuleAddress;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.core.scan.VersionRange;
import java.io.ByteArrayOutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;

/** The module registry protocol: service discovery, version list, and the source of a version. */
final class ModuleRegistry {
    private static final int MAX_ANSWER = 1 << 20;

    private final ModuleHosts hosts;
    private final Downloader http;
    private final URI module;

    /** @param fallback URL of the registry for an address without a host */
    ModuleRegistry(ModuleHosts hosts, ModuleAddress.InRegistry address, String fallback) {
        this.hosts = hosts;
        this.http = hosts.http();
        URI origin = Downloader.folder(address.host().isEmpty() ? fallback : "https://" + address.host());
        Downloader.Document services = http.document(origin.resolve(".well-known/terraform.json"))
                .filter(it -> it.json().has("modules.v1"))
                .orElseThrow(() -> new ModuleRefused(
                        AllowedHosts.host(origin) + " is not a module registry.", "Correct the source."));
        this.module = Downloader.folder(
                        services.link(services.json(), "modules.v1").toString())
                .resolve(address.name() + "/");
    }

    /** The preferred version if it is still listed and fits, or else the newest release that fits. */
    String version(String constraint, String preferred) {
        URI list = module.resolve("versions");
        List<String> fitting = http.document(list)
                .orElseThrow(() -> hosts.failure(list, HttpURLConnection.HTTP_NOT_FOUND))
                .json()
                .path("modules")
                .path(0)
                .path("versions")
                .valueStream()
                .map(version -> version.path("version").asText())
                .filter(version -> VersionRange.isExact(VersionRange.bare(version)))
                .filter(version -> VersionRange.holds(constraint.isEmpty() ? ">=0" : constraint, version))
                .toList();
        return fitting.contains(preferred)
                ? preferred
                : fitting.stream()
                        .max(VersionRange::compare)
                        .orElseThrow(() -> new ModuleRefused(
                                AllowedHosts.host(module) + " has no release of it"
                                        + (constraint.isEmpty() ? "." : " that fits \"" + constraint + "\"."),
                                "Correct its `version`."));
    }

    /** The source of a version, from the JSON answer or from {@code X-Terraform-Get}. */
    String source(String version) {
        // The engines drop the v of a listed version, so a registry may serve only that path.
        URI download = module.resolve(VersionRange.bare(version) + "/download");
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Downloader.Answer answer = http.get(download, body, MAX_ANSWER)
                .orElseThrow(() -> hosts.failure(download, HttpURLConnection.HTTP_NOT_FOUND));
        return absolute(
                answer.url(),
                answer.source()
                        .orElseGet(() -> new Downloader.Document(answer.url(), body.toByteArray())
                                .json()
                                .path("location")
                                .asText()));
    }

    /** The engines treat only these prefixes as relative. {@link URI#resolve} would drop the // before a subfolder. */
    static String absolute(URI base, String source) {
        if (!source.startsWith("/") && !source.startsWith("./") && !source.startsWith("../")) {
            return source;
        }
        int slashes = source.indexOf("//", 1);
        return slashes < 0
                ? Downloader.resolve(base, source).toString()
                : Downloader.resolve(base, source.substring(0, slashes)) + source.substring(slashes);
    }
}
